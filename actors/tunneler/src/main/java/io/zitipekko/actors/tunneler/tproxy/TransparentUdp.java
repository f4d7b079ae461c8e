package io.zitipekko.actors.tunneler.tproxy;

import static io.zitipekko.transport.linux.LibC.SOL_SOCKET;

import com.sun.jna.LastErrorException;
import io.zitipekko.transport.linux.LibC;
import io.zitipekko.transport.linux.SocketMessage;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.apache.pekko.stream.BoundedSourceQueue;
import org.apache.pekko.stream.QueueOfferResult;
import org.apache.pekko.util.ByteString;

/**
 * Receives one family's intercepted datagrams, on a thread of its own. While the queue is full they wait in the
 * socket's buffer. When that is full too, the kernel drops and counts the newest.
 */
final class TransparentUdp {
    private static final int BUFFER_BYTES = 4 << 20;
    private static final long PAUSE_NANOS = 200_000;
    private static final int SO_RCVBUFFORCE = 33;
    private static final int SO_MEMINFO = 55;
    private static final int MEMINFO_DROPS = 8;

    private final int socket;
    private final InetSocketAddress address;
    private final SocketMessage message = new SocketMessage();
    private final UdpReplies replies;

    private volatile boolean stopped;

    TransparentUdp(TransparentSockets sockets, int port) {
        IpFamily family = sockets.family();
        boolean v6 = family == IpFamily.V6;
        socket = sockets.udp();
        replies = new UdpReplies(family, sockets.raw());
        LibC.option(
                socket,
                v6 ? LibC.IPV6 : LibC.IP,
                v6 ? SocketMessage.IPV6_ORIGDSTADDR : SocketMessage.IP_ORIGDSTADDR,
                1);
        LibC.receiveBriefly(socket);
        try {
            LibC.option(socket, SOL_SOCKET, SO_RCVBUFFORCE, BUFFER_BYTES);
        } catch (LastErrorException inUserNamespace) {
            LibC.option(socket, SOL_SOCKET, LibC.SO_RCVBUF, BUFFER_BYTES);
        }
        address = new InetSocketAddress(
                family.loopbackAddress(), message.bind(socket, v6, family.loopbackAddress(), port));
    }

    int port() {
        return address.getPort();
    }

    void start(Predicate<InterceptedDatagram> answered, BoundedSourceQueue<InterceptedDatagram> arrived) {
        Thread reader = new Thread(
                () -> {
                    try {
                        receive(answered, arrived);
                    } catch (IOException | RuntimeException e) {
                        if (!arrived.isCompleted()) {
                            arrived.fail(e);
                        }
                    } finally {
                        close();
                    }
                },
                "ziti-tproxy-udp-" + port());
        reader.setDaemon(true);
        reader.start();
    }

    private void receive(Predicate<InterceptedDatagram> answered, BoundedSourceQueue<InterceptedDatagram> arrived)
            throws IOException {
        while (!stopped) {
            byte[] data = message.receive(socket);
            replies.closeIdle();
            if (data == null) {
                continue;
            }
            InetSocketAddress destination = message.originalDestination();
            if (!destination.equals(address)) {
                var datagram =
                        new InterceptedDatagram(message.peer(), destination, ByteString.fromArrayUnsafe(data), replies);
                boolean done = answered.test(datagram);
                while (!done && !stopped && QueueOfferResult.dropped().equals(arrived.offer(datagram))) {
                    LockSupport.parkNanos(PAUSE_NANOS);
                }
            }
        }
    }

    synchronized long dropped() {
        int[] counters = new int[MEMINFO_DROPS + 1];
        if (!stopped) {
            LibC.getsockopt(socket, SOL_SOCKET, SO_MEMINFO, counters, new int[] {counters.length * Integer.BYTES});
        }
        return Integer.toUnsignedLong(counters[MEMINFO_DROPS]);
    }

    /** The thread then closes the sockets. */
    synchronized void stop() {
        if (!stopped) {
            stopped = true;
            LibC.wake(socket);
        }
    }

    private synchronized void close() {
        stopped = true;
        LibC.close(socket);
        message.close();
        replies.close();
    }
}
