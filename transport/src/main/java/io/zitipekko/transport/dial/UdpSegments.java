package io.zitipekko.transport.dial;

import com.sun.jna.LastErrorException;
import io.zitipekko.transport.eventloop.DirectBuffers;
import io.zitipekko.transport.linux.Descriptors;
import io.zitipekko.transport.linux.LibC;
import io.zitipekko.transport.text.Cause;
import java.io.IOException;
import java.net.PortUnreachableException;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.Collection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a run of datagrams of one length to one peer in a single call, by Linux's {@code UDP_SEGMENT} (udp(7)). They then pass the kernel's
 * routing and firewall once. Not thread-safe.
 */
final class UdpSegments {
    private static final Logger LOG = LoggerFactory.getLogger(UdpSegments.class);
    private static final int UDP = 17;
    private static final int UDP_SEGMENT = 103;

    /** The limit of older kernels. */
    static final int MAX_DATAGRAMS = 64;

    private static final int MAX_BYTES = 65_507;

    /** A shorter run saves less than setting the option costs. */
    private static final int MIN_DATAGRAMS = 4;

    private final DatagramChannel channel;
    private boolean refused;

    UdpSegments(DatagramChannel channel) {
        this.channel = channel;
    }

    /** Returns how many of the first datagrams it has sent. If none, send the first one by itself. */
    int send(Collection<Datagram> waiting) throws IOException {
        if (refused || waiting.size() < MIN_DATAGRAMS || !LinuxUdp.isUsable()) {
            return 0;
        }
        Datagram first = waiting.iterator().next();
        int length = first.data().size();
        ByteBuffer run = DirectBuffers.take().limit(MAX_BYTES);
        try {
            int count = 0;
            for (Datagram next : waiting) {
                if (count == MAX_DATAGRAMS
                        || length == 0
                        || next.data().size() != length
                        || run.remaining() < length
                        || !next.peer().equals(first.peer())) {
                    break;
                }
                next.data().copyToBuffer(run);
                count++;
            }
            return count >= MIN_DATAGRAMS && send(run.flip(), length, first) ? count : 0;
        } finally {
            DirectBuffers.giveBack(run);
        }
    }

    private boolean send(ByteBuffer run, int length, Datagram first) throws PortUnreachableException {
        try {
            int socket = Descriptors.of(channel);
            LibC.option(socket, UDP, UDP_SEGMENT, length);
            try {
                boolean sent = channel.send(run, first.peer()) > 0;
                // A server on this machine may wait for this processor, and its socket holds only two such runs.
                Thread.yield();
                return sent;
            } finally {
                LibC.option(socket, UDP, UDP_SEGMENT, 0);
            }
        } catch (PortUnreachableException e) {
            throw e;
        } catch (IOException | LastErrorException e) {
            // An old kernel, a device without checksums, or datagrams that need fragments.
            LOG.debug("a UDP socket sends its datagrams one by one: {}", Cause.text(e));
            refused = true;
            return false;
        }
    }
}
