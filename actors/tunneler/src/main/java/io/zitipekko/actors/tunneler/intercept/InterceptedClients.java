package io.zitipekko.actors.tunneler.intercept;

import io.zitipekko.actors.tunneler.dial.DatagramFlows;
import io.zitipekko.actors.tunneler.dial.DialTable;
import io.zitipekko.actors.tunneler.dial.Dials;
import io.zitipekko.actors.tunneler.dns.AddressPool;
import io.zitipekko.actors.tunneler.dns.NameListener;
import io.zitipekko.actors.tunneler.dns.NameServer;
import io.zitipekko.actors.tunneler.dns.WantedNames;
import io.zitipekko.actors.tunneler.network.Name;
import io.zitipekko.actors.tunneler.overlay.Circuit;
import io.zitipekko.actors.tunneler.overlay.Client;
import io.zitipekko.actors.tunneler.overlay.Protocol;
import io.zitipekko.actors.tunneler.tproxy.InterceptedConnection;
import io.zitipekko.actors.tunneler.tproxy.InterceptedDatagram;
import io.zitipekko.actors.tunneler.tproxy.TransparentListeners.Sinks;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** Leads each intercepted connection and datagram to its service, or to the name server. */
final class InterceptedClients {
    private static final int MAX_UDP_FLOWS = 10_000;
    private static final int MAX_DNS_CONNECTIONS = 256;

    private final ClassicActorSystemProvider system;
    private final AddressPool pool;
    private final Function<InetSocketAddress, Optional<NameServer>> nameServerAt;
    private final PathProbes probes;
    private final Function<Client, Flow<ByteString, ByteString, ?>> circuits;
    private final DatagramFlows flows;
    private final QueryQueue queries;
    private final Semaphore dnsConnections = new Semaphore(MAX_DNS_CONNECTIONS);

    /** Of the datagram that is being offered. Only the stream of datagrams uses it. */
    private InterceptedDatagram.@Nullable Replies replies;

    /** @param circuits such as {@link Dials#intercepted} */
    InterceptedClients(
            ClassicActorSystemProvider system,
            Dials dials,
            Function<Client, Flow<ByteString, ByteString, ?>> circuits,
            AddressPool pool,
            Function<InetSocketAddress, Optional<NameServer>> nameServerAt,
            PathProbes probes,
            Duration udpIdle) {
        this.system = system;
        this.pool = pool;
        this.nameServerAt = nameServerAt;
        this.probes = probes;
        this.queries = new QueryQueue(system.classicSystem().dispatcher());
        this.circuits = circuits;
        this.flows = new DatagramFlows(
                system,
                dials,
                new DatagramFlows.Settings("", udpIdle, MAX_UDP_FLOWS, Optional.empty()),
                circuits,
                this::repliesTo);
    }

    /** @param exempt host names that keep their real addresses */
    static WantedNames namesOf(DialTable table, Collection<String> exempt) {
        return WantedNames.of(
                Stream.concat(
                                table.services().stream()
                                        .flatMap(service -> service.intercept().stream())
                                        .flatMap(intercept -> intercept.addresses().stream()),
                                table.owners().enclosed().map(Name::toString))
                        .toList(),
                exempt);
    }

    /** Materialize them once. */
    Sinks sinks() {
        return new Sinks(Sink.foreach(this::serve), this::answer, Sink.foreach(this::offer));
    }

    private void serve(InterceptedConnection connection) {
        connection.flow().join(server(connection)).withAttributes(Circuit.RELAY).run(system);
    }

    private Flow<ByteString, ByteString, ?> server(InterceptedConnection connection) {
        if (probes.isProbe(Protocol.TCP, connection.source(), connection.destination())) {
            return Flow.fromSinkAndSource(Sink.ignore(), Source.single(PathProbes.ANSWER));
        }
        Optional<NameServer> names = nameServerAt.apply(connection.destination());
        return names.isPresent()
                ? nameServer(names.get())
                : circuits.apply(client(Protocol.TCP, connection.source(), connection.destination()));
    }

    private Flow<ByteString, ByteString, ?> nameServer(NameServer names) {
        if (!dnsConnections.tryAcquire()) {
            return Flow.fromSinkAndSource(Sink.cancelled(), Source.empty());
        }
        return NameListener.connection(system, names)
                .watchTermination(Keep.right())
                .mapMaterializedValue(ended -> ended.whenComplete((_, _) -> dnsConnections.release()));
    }

    private boolean answer(InterceptedDatagram datagram) {
        if (probes.isProbe(Protocol.UDP, datagram.source(), datagram.destination())) {
            datagram.reply(PathProbes.ANSWER);
            return true;
        }
        Optional<NameServer> names = nameServerAt.apply(datagram.destination());
        names.ifPresent(server -> queries.offer(() -> {
            var _ = server.answer(datagram.data(), NameServer.Transport.UDP)
                    .thenAccept(reply -> reply.ifPresent(datagram::reply));
        }));
        return names.isPresent();
    }

    private void offer(InterceptedDatagram datagram) {
        replies = datagram.replies();
        flows.offer(client(Protocol.UDP, datagram.source(), datagram.destination()), datagram.data());
    }

    private Sink<ByteString, ?> repliesTo(Client client) {
        InterceptedDatagram.Replies back = Objects.requireNonNull(replies);
        return Sink.foreach(data -> back.send(client.destination(), client.source(), data));
    }

    private Client client(Protocol protocol, InetSocketAddress source, InetSocketAddress destination) {
        return new Client(
                protocol,
                source,
                destination,
                pool.name(destination.getAddress()).orElse(""));
    }

    /** Ends the UDP flows. Connections end with their identities. */
    void close() {
        flows.close();
    }
}
