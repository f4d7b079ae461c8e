package io.zitipekko.actors.tunneler.proxy;

import java.util.Optional;
import org.apache.pekko.util.ByteString;

/** What a {@link Handshake} asks for after it has read more bytes. */
public sealed interface Step<T> {
    /** Send this, which may be empty, and read on. */
    record More<T>(ByteString reply) implements Step<T> {}

    /**
     * Send this, and close the connection.
     *
     * @param refusal for the log; empty if nothing is wrong
     */
    record End<T>(ByteString reply, String refusal) implements Step<T> {}

    /**
     * Dial the target.
     *
     * @param target an equal one gets the circuit of the previous request
     * @param granted the reply after a successful dial
     * @param head the first bytes for the server
     * @param rest what the client has sent after its request
     * @param exchange empty for a tunnel, which passes all bytes
     */
    record Connect<T>(T target, ByteString granted, ByteString head, ByteString rest, Optional<HttpExchange> exchange)
            implements Step<T> {
        public static <T> Connect<T> tunnel(T target, ByteString granted, ByteString rest) {
            return new Connect<>(target, granted, ByteString.emptyByteString(), rest, Optional.empty());
        }
    }
}
