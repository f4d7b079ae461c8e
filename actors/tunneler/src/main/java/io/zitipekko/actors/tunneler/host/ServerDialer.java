package io.zitipekko.actors.tunneler.host;

import io.zitipekko.actors.tunneler.allow.AllowedTargets;
import io.zitipekko.actors.tunneler.circuit.OpenCircuits;
import io.zitipekko.actors.tunneler.config.AppData;
import io.zitipekko.actors.tunneler.config.HostTerminator;
import io.zitipekko.actors.tunneler.host.WantedTerminators.Wanted;
import io.zitipekko.actors.tunneler.overlay.Circuit;
import io.zitipekko.actors.tunneler.overlay.IncomingDial;
import io.zitipekko.actors.tunneler.overlay.Overlay;
import io.zitipekko.actors.tunneler.overlay.Service;
import io.zitipekko.actors.tunneler.ssh.SshLogins;
import io.zitipekko.actors.tunneler.status.Counts;
import io.zitipekko.actors.tunneler.status.LastDials;
import io.zitipekko.bodies.destination.Destination;
import io.zitipekko.bodies.destination.ExceptedTargets;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.control.RouteErrorCode;
import io.zitipekko.transport.control.RouteException;
import io.zitipekko.transport.dial.DialException;
import io.zitipekko.transport.dial.LocalEnd;
import io.zitipekko.transport.dial.TcpConnection;
import io.zitipekko.transport.ssh.SshNames;
import io.zitipekko.transport.text.Explanation;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.util.ByteString;

/** Connects the clients of hosted services to their servers, on the thread that brings the dial. Thread-safe. */
public final class ServerDialer {
    private static final InetSocketAddress NOWHERE = new InetSocketAddress(0);
    private static final TransportAddress RESOLVER = new TransportAddress("udp", "resolver", 0);

    private static final TransportAddress SSHD = new TransportAddress("tcp", "sshd", SshNames.PORT);

    private final ClassicActorSystemProvider system;
    private final HostSettings settings;
    private final AllowedTargets targets;
    private final SpecialPorts ports;
    private final OpenCircuits circuits;
    private final Counts counts;
    private final NameLookups lookups;
    private final Optional<SshLogins> ssh;

    /** The open circuits whose clients have chosen the server. */
    private final Map<Circuit, Chosen> chosen = new ConcurrentHashMap<>();

    private record Chosen(Overlay identity, String service, TransportAddress server) {}

    private record Server(
            TransportAddress address, Flow<ByteString, ByteString, CompletionStage<TcpConnection>> flow) {}

    public ServerDialer(
            ClassicActorSystemProvider system,
            HostSettings settings,
            AllowedTargets targets,
            SpecialPorts ports,
            OpenCircuits circuits,
            Counts counts,
            Optional<SshLogins> ssh) {
        this.ssh = ssh;
        this.system = system;
        this.settings = settings;
        this.targets = targets;
        this.ports = ports;
        this.circuits = circuits;
        this.counts = counts;
        this.lookups = new NameLookups(system, settings.nameServer(), targets);
    }

    /** @param current the terminator's config, which may change while a connection lasts */
    void serve(Overlay identity, Supplier<Wanted> current, IncomingDial dial) {
        Wanted terminator = current.get();
        Service service = terminator.binding().service();
        if (!service.isSsh()) {
            serve(identity, terminator, dial, client -> server(terminator, current, client, dial));
            return;
        }
        ssh.orElseThrow()
                .admit(identity, service, dial)
                .whenComplete((sshd, failure) -> serve(identity, terminator, dial, _ -> {
                    if (failure != null) {
                        throw new RouteException(RouteErrorCode.GENERIC, Explanation.of(failure));
                    }
                    return new Server(SSHD, sshd);
                }));
    }

    private void serve(Overlay identity, Wanted terminator, IncomingDial dial, Function<AppData, Server> servers) {
        Service service = terminator.binding().service();
        AppData client;
        Server server;
        try {
            client = terminator.config().client(dial.appData());
            server = servers.apply(client);
            circuits.reserve();
        } catch (RouteException e) {
            counts.refused(service.name(), "", e.getMessage());
            dial.refuse(e);
            return;
        }
        String key = terminator.key();
        LastDials.Watch watch = counts.incoming().watch(key);
        Circuit circuit = dial.connect(
                server.address(),
                server.address().type().equals("tcp")
                        ? watch.around(server.flow(), service, client.host().orElse(""), server::flow)
                        : server.flow());
        circuits.add(new OpenCircuits.Right(identity, service.id(), true), circuit);
        if (client.dialed().looksUpNames()) {
            // It says nothing about the server.
            return;
        }
        if (terminator.config().target().isChosenByClients()) {
            chosen.put(circuit, new Chosen(identity, service.id(), server.address()));
            circuit.opened().thenCompose(_ -> circuit.ended()).whenComplete((_, _) -> chosen.remove(circuit));
        }
        circuit.opened().whenComplete((_, failure) -> {
            if (failure == null) {
                counts.hosted(key);
                watch.opened();
                if (!terminator.config().target().isChosenByClients()) {
                    counts.incoming().connected(server.address());
                }
            } else {
                DialException unreachable = DialException.in(failure);
                String reason = Explanation.of(unreachable == null ? failure : unreachable);
                if (!client.dialed().isTrial() || !terminator.config().target().isChosenByClients()) {
                    counts.incoming().failed(key, reason);
                }
                counts.refused(service.name(), "", reason);
            }
        });
    }

    /** Closes the connections of a service to the targets that are now cut out of it. */
    void closeExcepted(Overlay identity, String service, ExceptedTargets excepted) {
        chosen.forEach((circuit, open) -> {
            Destination destination = Destination.of(open.server());
            if (open.identity().equals(identity) && open.service().equals(service) && excepted.contains(destination)) {
                circuit.close(ExceptedTargets.refusal(destination));
            }
        });
    }

    private Server server(Wanted terminator, Supplier<Wanted> current, AppData client, IncomingDial dial) {
        HostTerminator config = terminator.config();
        if (client.dialed().looksUpNames()) {
            return new Server(
                    RESOLVER,
                    lookups.flow(config)
                            .mapMaterializedValue(
                                    _ -> CompletableFuture.completedFuture(new TcpConnection(NOWHERE, NOWHERE))));
        }
        TransportAddress server = config.target().server(client.dialed());
        if (config.proxy().isPresent() && !server.type().equals("tcp")) {
            throw new RouteException(
                    RouteErrorCode.GENERIC, server + " cannot be reached through a proxy (expected: tcp)");
        }
        config.proxy()
                .flatMap(_ -> targets.blockedBehindProxy(config.target(), server))
                .ifPresent(reason -> {
                    throw new RouteException(RouteErrorCode.GENERIC, reason);
                });
        Duration left = dial.timeLeft();
        Duration limit = config.connectTimeout();
        Duration timeout = limit.isZero() || left.compareTo(limit) < 0 ? left : limit;
        if (timeout.isZero()) {
            throw new RouteException(RouteErrorCode.DIAL_TIMED_OUT, "no time left to dial " + server);
        }
        LocalEnd local = ports.of(
                terminator.binding().service(),
                client,
                config.source(client),
                server,
                () -> current.get().config().target().excepted());
        return new Server(
                server,
                config.proxy()
                        .map(proxy -> proxy.to(targets.dialer(proxy.port()), server.host(), server.port(), timeout))
                        .orElseGet(() -> settings.sockets()
                                .to(system, targets.dialer(config.target(), server), server, local, timeout)));
    }
}
