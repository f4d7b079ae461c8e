package io.zitipekko.actors.tunneler.tproxy;

import io.zitipekko.transport.eventloop.EventLoopConfigurator;
import io.zitipekko.transport.linux.Descriptors;
import io.zitipekko.transport.linux.LibC;
import io.zitipekko.transport.tcp.TcpListener;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.stream.ActorAttributes;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.SharedKillSwitch;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/** One TCP and one UDP listener for each family, to which TPROXY rules divert traffic. If one ends, all do. */
public final class TransparentListeners {
    private static final int BACKLOG = 4096;

    /**
     * Where intercepted traffic goes. Each sink is materialized once, and runs on the event loop.
     *
     * @param answered may take a datagram, and must not block. The others go to the sink
     */
    public record Sinks(
            Sink<InterceptedConnection, ?> connections,
            Predicate<InterceptedDatagram> answered,
            Sink<InterceptedDatagram, ?> datagrams) {}

    record Ports(int tcp, int udp) {}

    private final SharedKillSwitch stop = KillSwitches.shared("tproxy");
    private final CompletableFuture<Done> ended = new CompletableFuture<>();
    private final List<TcpListener> tcp = new ArrayList<>();
    private final List<TransparentUdp> udp = new ArrayList<>();
    private final Map<IpFamily, Ports> ports = new EnumMap<>(IpFamily.class);

    private TransparentListeners() {}

    /**
     * Takes over the sockets, and listens on the loopback addresses.
     *
     * @param port 0 for any
     */
    public static TransparentListeners open(
            ClassicActorSystemProvider system, List<TransparentSockets> families, int port, Sinks sinks) {
        TransparentListeners listeners = new TransparentListeners();
        try {
            listeners.listen(system, families, port, sinks);
            return listeners;
        } catch (RuntimeException e) {
            listeners.close();
            throw e;
        }
    }

    private void listen(ClassicActorSystemProvider system, List<TransparentSockets> families, int port, Sinks sinks) {
        var eventLoop = ActorAttributes.dispatcher(EventLoopConfigurator.DISPATCHER);
        Source<InterceptedConnection, NotUsed> connections = Source.empty();
        Source<InterceptedDatagram, NotUsed> datagrams = Source.empty();
        try {
            for (TransparentSockets sockets : families) {
                TransparentUdp receiver = new TransparentUdp(system, sockets, port, sinks.answered());
                udp.add(receiver);
                datagrams = datagrams.merge(watched(Source.fromGraph(receiver)));
                TcpListener socket = listen(system, sockets, port);
                tcp.add(socket);
                // The local address of a diverted connection is its original destination.
                connections = connections.merge(watched(socket.connections()
                        .map(accepted -> new InterceptedConnection(
                                accepted.remoteAddress(), accepted.localAddress(), accepted.flow()))));
                listening(sockets.family(), new Ports(socket.address().getPort(), receiver.port()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            // Also after a failure, because only its stream closes a receiver's socket.
            datagrams.to(sinks.datagrams()).withAttributes(eventLoop).run(system);
        }
        connections.to(sinks.connections()).withAttributes(eventLoop).run(system);
        var _ = ended.whenComplete((_, _) -> close());
    }

    private synchronized void listening(IpFamily family, Ports at) {
        ports.put(family, at);
    }

    /** Puts our socket in the place of one that the JDK has opened. */
    private static TcpListener listen(ClassicActorSystemProvider system, TransparentSockets sockets, int port) {
        try {
            ServerSocketChannel channel = ServerSocketChannel.open();
            LibC.dup3(sockets.tcp(), Descriptors.of(channel), LibC.CLOEXEC);
            return TcpListener.open(system, channel, new InetSocketAddress(sockets.family().loopback, port), BACKLOG);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            LibC.close(sockets.tcp());
        }
    }

    private <T, M> Source<T, M> watched(Source<T, M> source) {
        return source.viaMat(stop.flow(), Keep.left()).watchTermination((value, end) -> {
            var _ = end.whenComplete((done, failure) -> {
                if (failure == null) {
                    ended.complete(done);
                } else {
                    ended.completeExceptionally(failure);
                }
            });
            return value;
        });
    }

    synchronized Map<IpFamily, Ports> ports() {
        return Collections.unmodifiableMap(new EnumMap<>(ports));
    }

    /** Datagrams that were dropped because the sink was too slow. */
    public long droppedDatagrams() {
        return udp.stream().mapToLong(TransparentUdp::dropped).sum();
    }

    /** Completes when the listeners are closed or a sink cancels, and fails if a listener or a sink does. */
    public CompletionStage<Done> ended() {
        return ended;
    }

    /** Accepted connections stay open. */
    public void close() {
        stop.shutdown();
        tcp.forEach(TcpListener::close);
    }
}
