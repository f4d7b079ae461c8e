package io.zitipekko.transport.verified;

import io.zitipekko.transport.secret.KeyExchange;
import io.zitipekko.transport.secret.SessionKeys;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.util.ByteString;

/** A dial that a host's application may see. */
public sealed interface Admission {
    /**
     * The dialer does not verify.
     *
     * @param received its first payload if a handshake was begun in vain, and the dial is therefore answered; else empty
     */
    record Classic(ByteString received) implements Admission {}

    /** The dialer has proved its key. Call {@link #accept} or {@link #refuse}, once. */
    final class Proved implements Admission {
        /** @param answer for the header {@code PUBLIC_KEY}, unless the dial was answered for a handshake */
        public record Acceptance(SessionKeys keys, ByteString answer) {}

        private final Session session;
        private final byte[] terms;
        private final byte[] dialerKey;
        private final Optional<VerifiedPeer> dialer;
        private final Consumer<Step> verdict;

        Proved(Session session, byte[] terms, byte[] dialerKey, Optional<VerifiedPeer> dialer, Consumer<Step> verdict) {
            this.session = session;
            this.terms = terms;
            this.dialerKey = dialerKey;
            this.dialer = dialer;
            this.verdict = verdict;
        }

        /** Empty if no controller has answered, and verification is not required. */
        public Optional<VerifiedPeer> dialer() {
            return dialer;
        }

        /** @throws io.zitipekko.transport.secret.SecretStreamException if the dialer's key is unusable */
        public Acceptance accept() {
            try (KeyExchange own = KeyExchange.generate()) {
                SessionKeys keys = session.keys(terms, own.asHost(dialerKey));
                Step.Accepted accepted = session.acceptance(terms, own.publicKey());
                verdict.accept(accepted);
                return new Acceptance(keys, accepted.encoded());
            }
        }

        /** If the dial was answered for a handshake, tells the dialer and closes the circuit. */
        public void refuse(String reason) {
            verdict.accept(new Step.Refused(reason));
        }
    }
}
