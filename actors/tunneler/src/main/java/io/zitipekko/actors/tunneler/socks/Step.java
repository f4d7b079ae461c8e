package io.zitipekko.actors.tunneler.socks;

import java.net.InetSocketAddress;
import java.util.Optional;
import org.apache.pekko.util.ByteString;

/** What a {@link Handshake} asks for after it has read more bytes. */
sealed interface Step {
    /** Send this, which may be empty, and read on. */
    record More(ByteString reply) implements Step {}

    /**
     * Send this, and close the connection.
     *
     * @param refusal for the log; empty if nothing is wrong
     */
    record End(ByteString reply, String refusal) implements Step {}

    /**
     * Dial the target.
     *
     * @param target unresolved if it is a name
     * @param granted the reply after a successful dial
     * @param head the first bytes for the server
     * @param rest what the client has sent after its request
     * @param exchange empty for a tunnel, which passes all bytes
     */
    record Connect(
            InetSocketAddress target,
            ByteString granted,
            ByteString head,
            ByteString rest,
            Optional<HttpExchange> exchange)
            implements Step {
        static Connect tunnel(InetSocketAddress target, ByteString granted, ByteString rest) {
            return new Connect(target, granted, ByteString.emptyByteString(), rest, Optional.empty());
        }
    }
}
