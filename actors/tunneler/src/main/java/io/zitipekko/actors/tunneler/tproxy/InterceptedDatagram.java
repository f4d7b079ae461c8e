package io.zitipekko.actors.tunneler.tproxy;

import java.net.InetSocketAddress;
import org.apache.pekko.util.ByteString;

/**
 * A UDP datagram.
 *
 * @param destination the address that the program sent it to
 * @param replies the way back; keep it for as long as the flow lasts
 */
public record InterceptedDatagram(
        InetSocketAddress source, InetSocketAddress destination, ByteString data, Replies replies) {

    /** Sends datagrams in the name of intercepted addresses. Thread-safe, and does not block. */
    public interface Replies {
        /** Drops the datagram if it cannot be sent. */
        void send(InetSocketAddress from, InetSocketAddress to, ByteString data);
    }

    /** Sends a datagram to the source, from the destination. */
    public void reply(ByteString answer) {
        replies.send(destination, source, answer);
    }
}
