package io.zitipekko.actors.router.tunnel.proxy;

import io.zitipekko.transport.dial.Datagram;
import io.zitipekko.transport.dial.UdpSocket;
import io.zitipekko.transport.logging.LogLine;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.BoundedSourceQueue;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.SystemMaterializer;
import org.apache.pekko.stream.UniqueKillSwitch;
import org.apache.pekko.stream.javadsl.BidiFlow;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.MergeHub;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A UDP port that leads to a service. Each sender has a circuit until it has been silent for a while. If the port is full, a new
 * sender takes the place of the one that has been silent longest. A datagram is dropped when its circuit has no room.
 * The datagrams of a sender whose circuit has failed are dropped for a moment, because such programs do not slow down.
 */
final class DatagramPort {
    private static final Logger LOG = LoggerFactory.getLogger(DatagramPort.class);

    /** Limit on the senders of one port. Many programs use a new port for each question to a name server. */
    static final int MOST_SENDERS = 1_000;
    /** A sender keeps its place for this time, because anybody can invent addresses, and answers need time. */
    private static final Duration KEPT = Duration.ofSeconds(1);

    /** Each sender tries to open a circuit once within this time. */
    private static final Duration TRIES_EVERY = Duration.ofSeconds(1);

    private static final int MOST_WAITING = 32;
    /** Limit on the waiting bytes of a sender whose datagrams are equally long. The first one always has room. */
    private static final int MOST_WAITING_BYTES = 32 << 10;

    private final ClassicActorSystemProvider system;
    private final Materializer streams;
    private final String service;
    private final Function<Client, Flow<ByteString, ByteString, ?>> circuits;
    private final Duration idle;
    private final int mostSenders;
    /** The one that has been silent longest comes first. */
    private final Map<Client, Sender> senders = Collections.synchronizedMap(new LinkedHashMap<>(16, 0.75f, true));

    private boolean full;
    private volatile @Nullable Sink<Datagram, NotUsed> answers;
    private volatile @Nullable InetSocketAddress address;

    /** The datagrams of one sender on their way to its circuit. Only the port's stream uses the time. */
    private static final class Sender {
        final BoundedSourceQueue<ByteString> queue;
        long heard;

        Sender(BoundedSourceQueue<ByteString> queue) {
            this.queue = queue;
        }
    }

    /** @param circuits opens a circuit for a sender */
    DatagramPort(
            ClassicActorSystemProvider system,
            String service,
            Function<Client, Flow<ByteString, ByteString, ?>> circuits,
            Duration idle,
            int mostSenders) {
        this.system = system;
        this.streams = SystemMaterializer.get(system).materializer();
        this.service = service;
        this.circuits = circuits;
        this.idle = idle;
        this.mostSenders = mostSenders;
    }

    CompletionStage<OpenPort> open(InetSocketAddress at) {
        Pair<Pair<Sink<Datagram, NotUsed>, UniqueKillSwitch>, CompletionStage<UdpSocket.Bound>> socket = MergeHub.of(
                        Datagram.class)
                .viaMat(KillSwitches.<Datagram>single(), Keep.both())
                .viaMat(UdpSocket.bind(system.classicSystem(), at), Keep.both())
                .to(Sink.foreach(this::arrived))
                .run(streams);
        answers = socket.first().first();
        return socket.second().thenApply(bound -> {
            address = bound.address();
            return new OpenPort(
                    bound.address(),
                    () -> {
                        socket.first().second().shutdown();
                        return bound.closed();
                    },
                    bound.closed());
        });
    }

    private void arrived(Datagram datagram) {
        Sink<Datagram, NotUsed> out = answers;
        InetSocketAddress port = address;
        if (out == null || port == null) {
            return;
        }
        InetAddress asked = datagram.local();
        Client client =
                new Client("udp", datagram.peer(), asked == null ? port : new InetSocketAddress(asked, port.getPort()));
        Sender sender = senders.get(client);
        if (sender == null && hasRoom()) {
            sender = connect(client, asked, out);
        }
        if (sender != null) {
            sender.heard = System.nanoTime();
            if ((long) sender.queue.size() * datagram.data().size() <= MOST_WAITING_BYTES) {
                sender.queue.offer(datagram.data());
            }
        }
    }

    /** Ends the sender that has been silent longest if the port is full. */
    private boolean hasRoom() {
        if (senders.size() < mostSenders) {
            return true;
        }
        if (!full) {
            full = true;
            LogLine.warn(LOG)
                    .serviceName(service)
                    .log(
                            "service {}: its UDP port has reached {} senders, so each new sender closes the"
                                    + " circuit that has been idle longest (a shorter udpIdleTimeout helps)",
                            service,
                            mostSenders);
        }
        Map.Entry<Client, Sender> silent;
        synchronized (senders) {
            Iterator<Map.Entry<Client, Sender>> all = senders.entrySet().iterator();
            if (!all.hasNext()) {
                return true;
            }
            silent = all.next();
            if (System.nanoTime() - silent.getValue().heard < KEPT.toNanos()) {
                return false;
            }
            all.remove();
        }
        try {
            silent.getValue().queue.fail(new IllegalStateException("evicted by a new sender"));
        } catch (IllegalStateException ended) {
            LogLine.debug(LOG)
                    .serviceName(service)
                    .log(
                            "service {}: the circuit of {} has already closed",
                            service,
                            silent.getKey().address());
        }
        return true;
    }

    private Sender connect(Client client, @Nullable InetAddress asked, Sink<Datagram, NotUsed> out) {
        Pair<BoundedSourceQueue<ByteString>, CompletionStage<org.apache.pekko.Done>> started = Source.<ByteString>queue(
                        MOST_WAITING)
                .via(BidiFlow.<ByteString, ByteString>bidirectionalIdleTimeout(idle)
                        .join(circuits.apply(client)))
                .map(data -> new Datagram(client.address(), data, asked))
                .watchTermination(Keep.both())
                // A failure must not reach the socket, which other senders use.
                .recoverWith(Throwable.class, Source::empty)
                .to(out)
                .run(streams);
        Sender sender = new Sender(started.first());
        senders.put(client, sender);
        long since = System.nanoTime();
        started.second().whenComplete((done, failure) -> {
            Duration left = failure == null ? Duration.ZERO : TRIES_EVERY.minusNanos(System.nanoTime() - since);
            if (left.isNegative() || left.isZero()) {
                senders.remove(client, sender);
            } else {
                system.classicSystem()
                        .scheduler()
                        .scheduleOnce(
                                left,
                                () -> senders.remove(client, sender),
                                system.classicSystem().dispatcher());
            }
        });
        return sender;
    }
}
