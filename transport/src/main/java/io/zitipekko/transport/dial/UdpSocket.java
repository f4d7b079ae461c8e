package io.zitipekko.transport.dial;

import io.zitipekko.transport.address.AddressText;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.tls.TlsPeer;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.nio.channels.DatagramChannel;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Terminated;
import org.apache.pekko.io.Inet;
import org.apache.pekko.io.Udp;
import org.apache.pekko.io.UdpMessage;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.pattern.Patterns;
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
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.Tuple2;
import scala.runtime.BoxedUnit;

/**
 * A UDP socket.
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
 * <p><b>Back-pressures when</b> the socket has not taken the last datagram. If the reader of {@code out} back-pressures,
 * up to 256 KiB wait, and further datagrams are dropped. A datagram that cannot be sent is dropped, too
 *
 * <p><b>Completes when</b> {@code in} completes or {@code out} is cancelled, because UDP has no end of one direction
 *
 * <p><b>Fails when</b> the socket cannot be opened, or when nobody listens at its only server. Another socket that ends
 * by itself is opened again at the same address
 */
public final class UdpSocket
        extends AbstractGraphStageWithMaterializedValue<
                FlowShape<UdpSocket.Datagram, UdpSocket.Datagram>, CompletionStage<UdpSocket.Bound>> {
    private static final Logger LOG = LoggerFactory.getLogger(UdpSocket.class);

    private static final int MOST_WAITING = 256 << 10;
    /** No datagram is longer. Longer data would only take memory before it is refused. */
    private static final int LONGEST = 65_535;
    /** Memory that a datagram needs beside its data. */
    private static final int OVERHEAD = 256;

    private static final Duration UNBINDING = Duration.ofSeconds(5);
    /** The address of a socket that was just closed becomes free when Pekko's selector runs next. */
    private static final int OPENING_TRIES = 10;

    private static final Duration NEXT_TRY = Duration.ofMillis(100);

    /**
     * A datagram in either direction.
     *
     * @param peer the receiver or sender
     * @param local our address to which it came, or from which it leaves; null for that of the socket
     */
    public record Datagram(InetSocketAddress peer, ByteString data, @Nullable InetAddress local) {
        public Datagram(InetSocketAddress peer, ByteString data) {
            this(peer, data, null);
        }
    }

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
    private final InetSocketAddress local;
    /** The addresses of the only peer; empty for a socket with many. */
    private final List<InetSocketAddress> servers;

    private UdpSocket(ActorSystem system, InetSocketAddress local, List<InetSocketAddress> servers) {
        this.system = system;
        this.local = local;
        this.servers = servers;
    }

    /** A flow that opens one socket per materialization. */
    public static Flow<Datagram, Datagram, CompletionStage<Bound>> bind(ActorSystem system, InetSocketAddress local) {
        return local.getAddress().isAnyLocalAddress() && LinuxUdp.isUsable()
                ? WildcardUdpSocket.bind(local)
                : Flow.fromGraph(new UdpSocket(system, local, List.of()));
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
        List<InetSocketAddress> servers = UdpServer.reachable(addresses, local).stream()
                // A server of this machine answers from its own address, never from 0.0.0.0.
                .map(address -> address.isAnyLocalAddress()
                        ? new InetSocketAddress(address instanceof Inet4Address ? "127.0.0.1" : "::1", port)
                        : new InetSocketAddress(address, port))
                .toList();
        InetSocketAddress first = servers.get(0);
        return Flow.of(ByteString.class)
                .map(data -> new Datagram(first, data))
                .viaMat(
                        Flow.fromGraph(new UdpSocket(system, local.orElseGet(() -> new InetSocketAddress(0)), servers)),
                        Keep.right())
                .map(Datagram::data)
                .mapMaterializedValue(bound -> bound.thenApply(ours -> new TcpConnection(first, ours.address())));
    }

    /** A flow that fails, in place of a socket that cannot be opened. */
    public static <T, M> Flow<T, T, CompletionStage<M>> failed(Throwable reason) {
        return Flow.fromSinkAndSource(Sink.<T>cancelled(), Source.<T>failed(reason))
                .mapMaterializedValue(nothing -> CompletableFuture.failedFuture(reason));
    }

    static void warnOfDrop(InetSocketAddress socket, Datagram datagram, Exception reason) {
        LOG.warn(
                "UDP port {}: dropped a datagram of {} bytes to {} (further drops are not logged): {}",
                socket.getPort(),
                datagram.data().size(),
                AddressText.of(datagram.peer()),
                reason.toString());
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

    /** The socket has taken a datagram. */
    private enum Taken implements Udp.Event {
        INSTANCE
    }

    /** It is time to try the address again. */
    private enum TryAgain {
        INSTANCE
    }

    /** Keeps the channel, because Pekko's actor closes the socket when a datagram cannot be sent. */
    private static final class KeptChannel extends Inet.DatagramChannelCreator {
        private volatile @Nullable DatagramChannel channel;

        @Override
        public DatagramChannel create() throws Exception {
            DatagramChannel created = super.create();
            channel = created;
            return created;
        }
    }

    private final class Logic extends GraphStageLogic {
        private final CompletableFuture<Bound> bound;
        private final CompletableFuture<Done> closed = new CompletableFuture<>();
        private final ArrayDeque<Datagram> arrived = new ArrayDeque<>();
        private final @Nullable UdpServer server = servers.isEmpty() ? null : new UdpServer(servers);
        private int waiting;
        private InetSocketAddress address = local;
        private KeptChannel kept = new KeptChannel();
        /** Pekko's actor of the socket; null while the socket is being opened. */
        private @Nullable ActorRef socket;

        private boolean warned;
        private int tries;

        Logic(CompletableFuture<Bound> bound) {
            super(shape);
            this.bound = bound;
            setHandler(in, new AbstractInHandler() {
                @Override
                public void onPush() {
                    Datagram datagram = grab(in);
                    if (server != null) {
                        server.sending(datagram.data());
                        datagram = new Datagram(server.address(), datagram.data());
                    }
                    try {
                        if (trySend(datagram)) {
                            pull(in);
                        } else if (socket != null) {
                            // The actor waits until the socket has room.
                            socket.tell(
                                    UdpMessage.send(datagram.data(), datagram.peer(), Taken.INSTANCE),
                                    stageActor().ref());
                        }
                    } catch (PortUnreachableException e) {
                        refused();
                    }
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
            getStageActor(sent -> {
                onMessage(sent);
                return BoxedUnit.UNIT;
            });
            open();
        }

        private void open() {
            kept = new KeptChannel();
            ask(UdpMessage.bind(stageActor().ref(), address, List.of(kept)));
        }

        private void ask(Udp.Command command) {
            Udp.get(system).manager().tell(command, stageActor().ref());
        }

        /**
         * Sends the datagram, or drops it when it cannot be sent. False if the socket has no room now.
         *
         * @throws PortUnreachableException when nobody listens at the only server
         */
        private boolean trySend(Datagram datagram) throws PortUnreachableException {
            DatagramChannel channel = kept.channel;
            int size = datagram.data().size();
            if (socket == null || channel == null) {
                return true;
            }
            try {
                if (size > LONGEST) {
                    throw new IOException("it has " + size + " bytes (expected: at most 65,507)");
                }
                return channel.send(datagram.data().asByteBuffer(), datagram.peer()) == size;
            } catch (PortUnreachableException e) {
                throw e;
            } catch (IOException | IllegalArgumentException e) {
                // The end of a socket is told or repaired by itself.
                if (!warned && channel.isOpen()) {
                    warned = true;
                    warnOfDrop(address, datagram, e);
                }
                return true;
            }
        }

        private void onMessage(Tuple2<ActorRef, Object> sent) {
            Object message = sent._2();
            if (message instanceof Udp.Bound opened) {
                socket = sent._1();
                tries = 0;
                stageActor().watch(sent._1());
                address = opened.localAddress();
                if (server == null || connect(server.address())) {
                    bound.complete(new Bound(address, closed));
                    resume();
                }
            } else if (message instanceof Udp.Received received) {
                if (server != null) {
                    if (!received.sender().equals(server.address())) {
                        return;
                    }
                    server.settle();
                }
                int size = received.data().size() + OVERHEAD;
                if (waiting + size <= MOST_WAITING) {
                    arrived.add(new Datagram(received.sender(), received.data()));
                    waiting += size;
                    considerPush();
                }
            } else if (message == Taken.INSTANCE
                    || message instanceof Udp.CommandFailed failed && failed.cmd() instanceof Udp.Send) {
                // A datagram that cannot be sent is lost, as on the way.
                pullOnce();
            } else if (message instanceof Udp.CommandFailed && ++tries < OPENING_TRIES) {
                system.scheduler()
                        .scheduleOnce(NEXT_TRY, stageActor().ref(), TryAgain.INSTANCE, system.dispatcher(), null);
            } else if (message == TryAgain.INSTANCE) {
                open();
            } else if (message instanceof Udp.CommandFailed) {
                IllegalStateException reason = new IllegalStateException(
                        "UDP address " + AddressText.of(address) + " cannot be opened: " + reasonOfSystem());
                bound.completeExceptionally(reason);
                failStage(reason);
            } else if (message instanceof Terminated && server != null) {
                socket = null;
                // Pekko's actor ends when it reads the error, and does not pass it on.
                if (server.moveOn()) {
                    address = local;
                    open();
                } else {
                    failStage(new PortUnreachableException(
                            "nothing is listening at UDP port " + AddressText.of(server.address())));
                }
            } else if (message instanceof Terminated) {
                socket = null;
                // The address becomes free when Pekko's selector runs next, and another socket makes it run.
                ask(UdpMessage.simpleSender());
            } else if (message instanceof Udp.SimpleSenderReady) {
                LOG.warn("UDP port {}: the socket closed, reopening it", address.getPort());
                system.stop(sent._1());
                open();
            }
        }

        /** The socket is open. Sends what another address of the server has refused. */
        private void resume() {
            try {
                if (server != null) {
                    for (ByteString data : server.undelivered()) {
                        trySend(new Datagram(server.address(), data));
                    }
                }
                pullOnce();
            } catch (PortUnreachableException e) {
                refused();
            }
        }

        /** Ends the socket, as Pekko's actor does when it is the one that gets the error. */
        private void refused() {
            if (socket != null) {
                system.stop(socket);
            }
        }

        /** Pekko does not pass on the reason, so ask the system again. */
        private String reasonOfSystem() {
            try (DatagramChannel trial = DatagramChannel.open()) {
                trial.bind(address);
                return "another process used the port a moment ago: try again";
            } catch (IOException e) {
                return Explanation.of(e);
            }
        }

        /** Linux tells only a connected socket that nobody listens at the server. False if the stage has failed. */
        private boolean connect(InetSocketAddress peer) {
            DatagramChannel channel = kept.channel;
            try {
                if (channel != null) {
                    channel.connect(peer);
                    address = (InetSocketAddress) channel.getLocalAddress();
                }
                return true;
            } catch (IOException e) {
                bound.completeExceptionally(e);
                failStage(e);
                return false;
            }
        }

        private void pullOnce() {
            if (!hasBeenPulled(in)) {
                pull(in);
            }
        }

        private void considerPush() {
            Datagram next = isAvailable(out) ? arrived.poll() : null;
            if (next != null) {
                waiting -= next.data().size() + OVERHEAD;
                push(out, next);
            }
        }

        @Override
        public void postStop() {
            bound.completeExceptionally(new IllegalStateException("the UDP socket was closed"));
            if (socket == null) {
                closed.complete(Done.getInstance());
            } else {
                Patterns.gracefulStop(socket, UNBINDING, UdpMessage.unbind())
                        .whenComplete((stopped, late) -> closed.complete(Done.getInstance()));
            }
        }
    }
}
