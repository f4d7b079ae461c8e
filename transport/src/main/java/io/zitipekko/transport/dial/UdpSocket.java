package io.zitipekko.transport.dial;

import io.zitipekko.transport.address.AddressText;
import io.zitipekko.transport.eventloop.EndOfTurn;
import io.zitipekko.transport.eventloop.Selectors;
import io.zitipekko.transport.eventloop.Watch;
import io.zitipekko.transport.linux.OwnSockets;
import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.net.BindException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.FlowShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.stream.stage.AbstractGraphStageWithMaterializedValue;
import org.apache.pekko.stream.stage.AbstractInHandler;
import org.apache.pekko.stream.stage.AbstractOutHandler;
import org.apache.pekko.stream.stage.AsyncCallback;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A UDP socket. The stage sends, and the {@link UdpReceiver} receives for it.
 *
 * <pre>
 *           +-----------+
 *    in ~&gt;  | UdpSocket |  ~&gt; others
 *   out &lt;~  |           |  &lt;~ others
 *           +-----------+
 * </pre>
 *
 * <p><b>Emits when</b> a datagram has arrived
 *
 * <p><b>Back-pressures when</b> 64 datagrams or 64 KiB wait for the socket. If the reader of {@code out} back-pressures,
 * up to 256 KiB wait, and further datagrams are dropped. A datagram that cannot be sent is dropped, too
 *
 * <p><b>Completes when</b> {@code in} completes or {@code out} is cancelled, because UDP has no end of one direction
 *
 * <p><b>Fails when</b> the socket cannot be opened, or when nobody listens at its only server
 */
public final class UdpSocket
        extends AbstractGraphStageWithMaterializedValue<
                FlowShape<Datagram, Datagram>, CompletionStage<UdpSocket.Bound>> {
    private static final Logger LOG = LoggerFactory.getLogger(UdpSocket.class);

    private static final int MAX_WAITING = 256 << 10;
    private static final int MAX_GATHERED = 64 << 10;
    /** Memory that a datagram needs beside its data. */
    private static final int OVERHEAD = 256;

    /**
     * An open socket.
     *
     * @param address its own address
     * @param closed done when the address is free again
     */
    public record Bound(InetSocketAddress address, CompletionStage<Done> closed) {}

    private final Inlet<Datagram> in = Inlet.create("UdpSocket.in");
    private final Outlet<Datagram> out = Outlet.create("UdpSocket.out");
    private final FlowShape<Datagram, Datagram> shape = FlowShape.of(in, out);
    private final ActorSystem system;
    private final LocalEnd end;
    private final InetSocketAddress local;
    /** The addresses of the only peer; empty for a socket with many. */
    private final List<InetSocketAddress> servers;

    private UdpSocket(ActorSystem system, LocalEnd end, List<InetSocketAddress> servers) {
        this.system = system;
        this.end = end;
        this.local = end.address().orElseGet(() -> new InetSocketAddress(0));
        this.servers = servers;
    }

    /** A flow that opens one socket per materialization. */
    public static Flow<Datagram, Datagram, CompletionStage<Bound>> bind(ActorSystem system, InetSocketAddress local) {
        return local.getAddress().isAnyLocalAddress() && LinuxUdp.isUsable()
                ? WildcardUdpSocket.bind(local)
                : Flow.fromGraph(new UdpSocket(system, LocalEnd.at(Optional.of(local)), List.of()));
    }

    /**
     * A flow that exchanges datagrams with one server. It drops those of others, and fails when the server's machine
     * tells that nobody listens there. The materialized value names the address that is tried first.
     *
     * @param addresses of the server, tried {@linkplain UdpServer in turn}. {@code 0.0.0.0} and {@code ::} stand for this machine
     * @param local our own address; empty for any
     */
    public static Flow<ByteString, ByteString, CompletionStage<TcpConnection>> to(
            ActorSystem system, List<InetAddress> addresses, int port, Optional<InetSocketAddress> local) {
        return to(system, addresses, port, LocalEnd.at(local));
    }

    /** Like {@link #to(ActorSystem, List, int, Optional)}. If its first datagram is a TFTP request, it may follow the transfer. */
    public static Flow<ByteString, ByteString, CompletionStage<TcpConnection>> to(
            ActorSystem system, List<InetAddress> addresses, int port, LocalEnd local) {
        List<InetSocketAddress> servers = UdpServer.reachable(addresses, local.address()).stream()
                // A server of this machine answers from its own address, never from 0.0.0.0.
                .map(address -> address.isAnyLocalAddress()
                        ? new InetSocketAddress(address instanceof Inet4Address ? "127.0.0.1" : "::1", port)
                        : new InetSocketAddress(address, port))
                .toList();
        InetSocketAddress first = servers.getFirst();
        return Flow.of(ByteString.class)
                .map(data -> new Datagram(first, data))
                .viaMat(Flow.fromGraph(new UdpSocket(system, local, servers)), Keep.right())
                .map(Datagram::data)
                .mapMaterializedValue(bound -> bound.thenApply(ours -> new TcpConnection(first, ours.address())));
    }

    /** A flow that fails, in place of a socket that cannot be opened. */
    public static <T, M> Flow<T, T, CompletionStage<M>> failed(Throwable reason) {
        return Flow.fromSinkAndSource(Sink.<T>cancelled(), Source.<T>failed(reason))
                .mapMaterializedValue(_ -> CompletableFuture.failedFuture(reason));
    }

    static IllegalStateException cannotOpen(InetSocketAddress address, Exception reason) {
        return new IllegalStateException(
                "UDP address " + AddressText.of(address) + " cannot be opened: " + Explanation.of(reason));
    }

    static void warnOfDrop(InetSocketAddress socket, Datagram datagram, Exception reason) {
        LOG.warn(
                "UDP port {}: dropped a datagram of {} bytes to {} (further drops are not logged): {}",
                socket.getPort(),
                datagram.data().size(),
                AddressText.of(datagram.peer()),
                Explanation.of(reason));
    }

    @Override
    public FlowShape<Datagram, Datagram> shape() {
        return shape;
    }

    @Override
    public Pair<GraphStageLogic, CompletionStage<Bound>> createLogicAndMaterializedValuePair(Attributes attributes) {
        CompletableFuture<Bound> bound = new CompletableFuture<>();
        return Pair.create(new Logic(bound), bound);
    }

    private final class Logic extends GraphStageLogic {
        private final CompletableFuture<Bound> bound;
        private final CompletableFuture<Done> closed = new CompletableFuture<>();
        private final AsyncCallback<Runnable> inStage = createAsyncCallback(Runnable::run);
        private @Nullable UdpServer server = servers.isEmpty() ? null : new UdpServer(servers);
        private final LogOnce drops = new LogOnce();
        /** The datagrams that have come in a row, besides those that the server's previous address has refused. */
        private final ArrayDeque<Datagram> unsent = new ArrayDeque<>();

        private InetSocketAddress address = local;
        private boolean begun;

        private final EndOfTurn endOfTurn = new EndOfTurn(createAsyncCallback(_ -> onEndOfTurn()));
        /** Takes the place of {@link #server}, with a socket that is not connected. */
        private @Nullable TftpTransfer transfer;
        /** Null between two addresses of the server. */
        private @Nullable Socket socket;
        /** Completes when the address of the last closed socket is free. */
        private CompletionStage<Done> released = CompletableFuture.completedStage(Done.done());

        Logic(CompletableFuture<Bound> bound) {
            super(shape);
            this.bound = bound;
            setHandler(in, new AbstractInHandler() {
                @Override
                public void onPush() {
                    Datagram datagram = grab(in);
                    if (!begun && end.transferPorts().isPresent() && TftpTransfer.isRequest(datagram.data())) {
                        transfer = new TftpTransfer(servers, end.transferPorts().get());
                        server = null;
                        reopen();
                    }
                    begun = true;
                    if (server != null) {
                        server.sending(datagram.data());
                    }
                    if (transfer == null) {
                        unsent.add(server == null ? datagram : new Datagram(server.address(), datagram.data()));
                    } else {
                        transfer.destination(datagram.data())
                                .ifPresent(peer -> unsent.add(new Datagram(peer, datagram.data())));
                    }
                    gather();
                }

                @Override
                public void onUpstreamFinish() {
                    considerSend();
                    completeStage();
                }
            });
            setHandler(out, new AbstractOutHandler() {
                @Override
                public void onPull() {
                    considerPush();
                }
            });
        }

        @Override
        public void preStart() {
            open();
        }

        private void open() {
            try {
                Socket opened = new Socket(DatagramChannel.open());
                socket = opened;
                OwnSockets.prepare(opened.channel, local);
                if (!servers.isEmpty()
                        && end.needsLowPort((server == null ? servers.getFirst() : server.address()).getAddress())) {
                    LowPorts.take(local.getAddress(), opened.channel::bind);
                } else {
                    opened.channel.bind(local);
                }
                if (server != null) {
                    // Linux tells only a connected socket that nobody listens at the server.
                    opened.channel.connect(server.address());
                }
                address = (InetSocketAddress) opened.channel.getLocalAddress();
                UdpReceiver.start(opened.channel, opened.watch, opened);
            } catch (IOException | IllegalArgumentException e) {
                fail(servers.isEmpty() || e instanceof BindException ? cannotOpen(local, e) : e);
                return;
            }
            bound.complete(new Bound(address, closed));
            considerSend();
        }

        private void reopen() {
            close();
            var _ = released.thenRun(() -> inStage.invoke(this::open));
        }

        /** Datagrams in a row can share a call. None waits for a later one. */
        private void gather() {
            if (unsent.size() < UdpSegments.MAX_DATAGRAMS && unsentBytes() < MAX_GATHERED) {
                endOfTurn.await(materializer());
                pull(in);
            } else {
                considerSend();
            }
        }

        private void onEndOfTurn() {
            endOfTurn.arrived();
            considerSend();
        }

        private int unsentBytes() {
            int bytes = 0;
            for (Datagram datagram : unsent) {
                bytes += datagram.data().size();
            }
            return bytes;
        }

        private void considerSend() {
            Socket current = socket;
            if (current == null) {
                return;
            }
            for (; !unsent.isEmpty(); unsent.remove()) {
                Datagram datagram = unsent.element();
                try {
                    datagram.checkSize();
                    int together = current.segments.send(unsent);
                    for (int i = 1; i < together; i++) {
                        unsent.remove();
                    }
                    if (together == 0
                            && current.channel.send(datagram.data().asByteBuffer(), datagram.peer())
                                    < datagram.data().size()) {
                        current.watch.await(SelectionKey.OP_WRITE);
                        return;
                    }
                } catch (PortUnreachableException e) {
                    onFailed(current, e);
                    return;
                } catch (IOException | IllegalArgumentException e) {
                    if (drops.isDue()) {
                        warnOfDrop(address, datagram, e);
                    }
                }
            }

            if (!hasBeenPulled(in) && !isClosed(in)) {
                pull(in);
            }
        }

        private void considerPush() {
            Datagram next;
            while (socket != null && isAvailable(out) && (next = socket.poll()) != null) {
                if (transfer == null || transfer.accepts(next)) {
                    push(out, next);
                }
            }
        }

        private void onReceived(Socket from) {
            if (server != null && from == socket) {
                server.settle();
            }
            considerPush();
        }

        private void onFailed(Socket failed, IOException reason) {
            if (failed != socket) {
                return;
            }
            close();
            if (server != null && server.moveOn()) {
                InetSocketAddress next = server.address();
                unsent.clear();
                server.undelivered().forEach(data -> unsent.add(new Datagram(next, data)));
                reopen();
            } else if (server != null && reason instanceof PortUnreachableException) {
                fail(new PortUnreachableException("nobody listens at UDP port " + AddressText.of(server.address())));
            } else {
                fail(reason);
            }
        }

        private void fail(Exception reason) {
            bound.completeExceptionally(reason);
            failStage(reason);
        }

        private void close() {
            if (socket != null) {
                released = socket.watch.release();
                socket = null;
            }
        }

        @Override
        public void postStop() {
            bound.completeExceptionally(new IllegalStateException("the UDP socket was closed"));
            close();
            var _ = released.thenAccept(closed::complete);
        }

        /** A channel, and its datagrams on their way from the selector's thread to the stage. */
        private final class Socket implements UdpReceiver.Listener {
            final DatagramChannel channel;
            final Watch watch;
            final UdpSegments segments;
            private final ArrayDeque<Datagram> arrived = new ArrayDeque<>();
            private int waiting;

            Socket(DatagramChannel channel) throws IOException {
                this.channel = channel;
                this.segments = new UdpSegments(channel);
                this.watch = Selectors.get(system).watch(channel);
            }

            @Override
            public void received(List<Datagram> batch) {
                if (offer(batch)) {
                    inStage.invoke(() -> onReceived(this));
                }
            }

            @Override
            public void hasRoom() {
                inStage.invoke(Logic.this::considerSend);
            }

            @Override
            public void failed(IOException reason) {
                inStage.invoke(() -> onFailed(this, reason));
            }

            /** Whether they are the only ones that wait. The stage finds others when it is pulled. */
            private synchronized boolean offer(List<Datagram> batch) {
                boolean first = arrived.isEmpty();
                for (Datagram datagram : batch) {
                    int size = datagram.data().size() + OVERHEAD;
                    if (waiting + size <= MAX_WAITING) {
                        waiting += size;
                        arrived.add(datagram);
                    }
                }
                return first && !arrived.isEmpty();
            }

            synchronized @Nullable Datagram poll() {
                Datagram next = arrived.poll();
                waiting -= next == null ? 0 : next.data().size() + OVERHEAD;
                return next;
            }
        }
    }
}
