package io.zitipekko.actors.tunneler.socks;

import java.net.InetSocketAddress;
import java.util.function.UnaryOperator;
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
     * @param early the first bytes for the server
     * @param rest returns the start of the client's later bytes that the server may get. Once it cuts, nothing follows
     */
    record Connect(InetSocketAddress target, ByteString granted, ByteString early, UnaryOperator<ByteString> rest)
            implements Step {}
}
