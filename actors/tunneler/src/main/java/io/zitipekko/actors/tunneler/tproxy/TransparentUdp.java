package io.zitipekko.actors.tunneler.tproxy;

import static io.zitipekko.transport.linux.LibC.SOL_SOCKET;

import com.sun.jna.LastErrorException;
import io.zitipekko.transport.eventloop.Selectors;
import io.zitipekko.transport.eventloop.Watch;
import io.zitipekko.transport.linux.Descriptors;
import io.zitipekko.transport.linux.LibC;
import io.zitipekko.transport.linux.SocketMessage;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.time.Duration;
import java.util.function.Predicate;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.SourceShape;
import org.apache.pekko.stream.stage.AsyncCallback;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.stream.stage.OutHandler;
import org.apache.pekko.stream.stage.TimerGraphStageLogic;
import org.apache.pekko.util.ByteString;

/**
 * Receives one family's intercepted datagrams on the event loop. Those that have arrived together reach their flows together, and so
 * share a payload. Materialize it once.
 *
 * <pre>
 *   socket ~&gt; answered here, or ~&gt; out
 * </pre>
 *
 * <p><b>Emits when</b> there is demand and a datagram has arrived. Without demand they wait in the socket's buffer. When that
 * is full, the kernel drops and counts the newest
 *
 * <p><b>Fails when</b> the socket does. It never completes, and closes the socket when it is cancelled
 */
final class TransparentUdp extends GraphStage<SourceShape<InterceptedDatagram>> {
    private static final int BUFFER_BYTES = 4 << 20;

    /** Datagrams in a row, so that a flood does not starve the other sockets. */
    private static final int MAX_BATCH = 64;

    private static final int SO_RCVBUFFORCE = 33;
    private static final int SO_MEMINFO = 55;
    private static final int MEMINFO_DROPS = 8;

    private final Outlet<InterceptedDatagram> out = Outlet.create("TransparentUdp.out");
    private final SourceShape<InterceptedDatagram> shape = SourceShape.of(out);
    private final int socket;
    private final Watch watch;
    private final InetSocketAddress address;
    private final SocketMessage message = new SocketMessage();
    private final UdpReplies replies;
    private final Predicate<InterceptedDatagram> answered;

    /** Guarded by this, because the system reuses the number of a closed descriptor. */
    private boolean closed;

    TransparentUdp(
            ClassicActorSystemProvider system,
            TransparentSockets sockets,
            int port,
            Predicate<InterceptedDatagram> answered)
            throws IOException {
        IpFamily family = sockets.family();
        boolean v6 = family == IpFamily.V6;
        DatagramChannel channel = DatagramChannel.open();
        try {
            // Our socket takes the place of the JDK's, so that a selector can watch it.
            socket = Descriptors.of(channel);
            LibC.dup3(sockets.udp(), socket, LibC.CLOEXEC);
        } finally {
            LibC.close(sockets.udp());
        }
        watch = Selectors.get(system).watch(channel);
        this.answered = answered;
        replies = new UdpReplies(family, sockets.raw());
        LibC.option(
                socket,
                v6 ? LibC.IPV6 : LibC.IP,
                v6 ? SocketMessage.IPV6_ORIGDSTADDR : SocketMessage.IP_ORIGDSTADDR,
                1);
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

    @Override
    public SourceShape<InterceptedDatagram> shape() {
        return shape;
    }

    @Override
    public GraphStageLogic createLogic(Attributes inherited) {
        return new Logic();
    }

    private final class Logic extends TimerGraphStageLogic implements OutHandler {
        /** The datagrams that may be read before the next selection. */
        private int left;

        Logic() {
            super(shape);
            setHandler(out, this);
        }

        @Override
        public void preStart() {
            AsyncCallback<Integer> readable = createAsyncCallback(_ -> {
                left = MAX_BATCH;
                receive();
            });
            watch.tell(readable::invoke);
            if (replies.bindsSockets()) {
                scheduleWithFixedDelay(replies, Duration.ofSeconds(1), Duration.ofSeconds(1));
            }
        }

        @Override
        public void onPull() throws IOException {
            receive();
        }

        private void receive() throws IOException {
            while (isAvailable(out)) {
                byte[] data = left-- > 0 ? message.receive(socket) : null;
                if (data == null) {
                    left = 0;
                    watch.await(SelectionKey.OP_READ);
                    return;
                }
                InetSocketAddress destination = message.originalDestination();
                var datagram =
                        new InterceptedDatagram(message.peer(), destination, ByteString.fromArrayUnsafe(data), replies);
                if (!destination.equals(address) && !answered.test(datagram)) {
                    push(out, datagram);
                }
            }
        }

        @Override
        public void onTimer(Object key) {
            replies.closeIdle();
        }

        @Override
        public void postStop() {
            close();
        }
    }

    synchronized long dropped() {
        int[] counters = new int[MEMINFO_DROPS + 1];
        if (!closed) {
            LibC.getsockopt(socket, SOL_SOCKET, SO_MEMINFO, counters, new int[] {counters.length * Integer.BYTES});
        }
        return Integer.toUnsignedLong(counters[MEMINFO_DROPS]);
    }

    private synchronized void close() {
        closed = true;
        watch.close();
        message.close();
        replies.close();
    }
}
