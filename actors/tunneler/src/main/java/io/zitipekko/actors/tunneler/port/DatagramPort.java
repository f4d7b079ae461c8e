package io.zitipekko.actors.tunneler.port;

import io.zitipekko.actors.tunneler.dial.DatagramFlows;
import io.zitipekko.actors.tunneler.dial.Dials;
import io.zitipekko.actors.tunneler.overlay.Circuit;
import io.zitipekko.actors.tunneler.overlay.Client;
import io.zitipekko.actors.tunneler.overlay.Protocol;
import io.zitipekko.transport.dial.Datagram;
import io.zitipekko.transport.dial.UdpSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.SystemMaterializer;
import org.apache.pekko.stream.UniqueKillSwitch;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.MergeHub;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * A UDP port that leads to a service. If it is full, a new sender takes the place of the one that has been silent
 * longest, because many programs use a new port for each question to a name server.
 */
final class DatagramPort {
    /** Limit on the senders of one port. */
    static final int MAX_SENDERS = 1_000;
    /** A sender keeps its place for this time, because anybody can invent addresses, and answers need time. */
    private static final Duration KEPT = Duration.ofSeconds(1);

    private final ClassicActorSystemProvider system;
    private final DatagramFlows flows;
    private final CompletableFuture<Sink<Datagram, NotUsed>> answers = new CompletableFuture<>();
    private volatile @Nullable InetSocketAddress address;

    /** @param circuits opens a circuit for a sender */
    DatagramPort(
            ClassicActorSystemProvider system,
            Dials dials,
            String service,
            Function<Client, Flow<ByteString, ByteString, ?>> circuits,
            Duration idle,
            int mostSenders) {
        this.system = system;
        this.flows = new DatagramFlows(
                system,
                dials,
                new DatagramFlows.Settings(service, idle, mostSenders, Optional.of(KEPT)),
                circuits,
                this::replies);
    }

    CompletionStage<OpenPort> open(InetSocketAddress at, PortGuard guard) {
        Pair<Pair<Sink<Datagram, NotUsed>, UniqueKillSwitch>, CompletionStage<UdpSocket.Bound>> socket = MergeHub.of(
                        Datagram.class)
                .viaMat(KillSwitches.<Datagram>single(), Keep.both())
                .viaMat(UdpSocket.bind(system.classicSystem(), at), Keep.both())
                .mapConcat(this::arrived)
                .via(guard.<Arrival>datagrams(at.getAddress(), Arrival::client))
                .to(Sink.foreach(arrival -> flows.offer(arrival.client(), arrival.data())))
                .withAttributes(Circuit.EVENT_LOOP)
                .run(SystemMaterializer.get(system).materializer());
        answers.complete(socket.first().first());
        return socket.second().thenApply(bound -> {
            address = bound.address();
            bound.closed().thenRun(flows::close);
            return new OpenPort(
                    bound.address(),
                    () -> {
                        socket.first().second().shutdown();
                        return bound.closed();
                    },
                    bound.closed());
        });
    }

    private record Arrival(Client client, ByteString data) {}

    /** Empty until the port has its address. */
    private List<Arrival> arrived(Datagram datagram) {
        InetSocketAddress port = address;
        if (port == null) {
            return List.of();
        }
        InetAddress asked = datagram.local();
        InetSocketAddress destination = asked == null ? port : new InetSocketAddress(asked, port.getPort());
        return List.of(new Arrival(new Client(Protocol.UDP, datagram.peer(), destination), datagram.data()));
    }

    private Sink<ByteString, NotUsed> replies(Client client) {
        InetAddress asked = client.destination().getAddress();
        return Flow.of(ByteString.class)
                .map(data -> new Datagram(client.source(), data, asked.isAnyLocalAddress() ? null : asked))
                // It is there before the port has its address.
                .to(answers.join());
    }
}
