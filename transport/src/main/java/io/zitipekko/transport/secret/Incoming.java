package io.zitipekko.transport.secret;

import io.zitipekko.transport.memory.Body;
import org.jspecify.annotations.Nullable;

/** What an end of a connection passes to its {@link SecretStreamFlow}: itself once it is open, and then the peer's payloads. */
public sealed interface Incoming {
    /** The stage takes the body over. */
    record Payload(Body body) implements Incoming {}

    /** All methods are called by the stage. */
    non-sealed interface End extends Incoming {
        /** Null for a connection without end-to-end encryption. The stage wipes them. */
        @Nullable
        SessionKeys keys();

        /**
         * The length of the plain text in the next payload. An {@link IllegalArgumentException} fails the stream.
         *
         * @param waiting what is left of the element
         * @param takesLong whether the peer takes {@link SecretStream#LONG_MESSAGE} bytes
         */
        int nextLength(int waiting, boolean takesLong);

        /** Whether each element is a datagram. */
        boolean carriesDatagrams();

        /** Whether the peer is gone. Nothing back-pressures then, so encrypting would keep the event loop from other work. */
        boolean dropsPayloads();

        /** Whether the data counts as complete when its source fails. */
        boolean endsByFailure();

        /** The failure when a verified connection ends without the peer's last message. */
        RuntimeException truncated();
    }
}
