package io.zitipekko.actors.controller.cluster;

/** What the controllers that share a public name tell each other. Their private keys must not reach a log. */
public final class PublicMessages {

    private PublicMessages() {}

    /**
     * @param subject the name and the CA
     * @param pem the key and the chain; empty if the sender has none
     * @param failure of the sender's last order; empty if there is none
     * @param asks whether the sender wants the receiver's state in return
     */
    @WireName("Public$State")
    public record State(String subject, String pem, String failure, boolean asks) implements ControllerMessage {

        @Override
        public String toString() {
            return "State[" + subject + "]";
        }
    }

    /** @param pem the key and the certificate; empty when the validation is over */
    @WireName("Public$Challenge")
    public record Challenge(long number, String host, String pem) implements ControllerMessage {

        @Override
        public String toString() {
            return "Challenge[" + host + "]";
        }
    }

    @WireName("Public$Ready")
    public record Ready(long number) implements ControllerMessage {}

    /**
     * Needs the capability level {@code DECISIONS}.
     *
     * @param key of the sender's account at this ACME directory; empty if it has none yet
     * @param generation of the TLS keys that the sender uses
     * @param pending what the sender still has to do for that generation; empty if it is done
     * @param asks whether the sender wants the receiver's in return
     */
    @WireName("Public$Account")
    public record Account(String directory, String key, long generation, String pending, boolean asks)
            implements ControllerMessage {

        @Override
        public String toString() {
            return "Account[" + directory + "]";
        }
    }
}
