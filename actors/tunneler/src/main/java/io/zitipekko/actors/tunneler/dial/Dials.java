package io.zitipekko.actors.tunneler.dial;

import io.zitipekko.actors.tunneler.allow.OwnPorts;
import io.zitipekko.actors.tunneler.circuit.Limits;
import io.zitipekko.actors.tunneler.circuit.OpenCircuits;
import io.zitipekko.actors.tunneler.config.AppData;
import io.zitipekko.actors.tunneler.config.DialOptions;
import io.zitipekko.actors.tunneler.config.Intercept;
import io.zitipekko.actors.tunneler.overlay.Catalog;
import io.zitipekko.actors.tunneler.overlay.Circuit;
import io.zitipekko.actors.tunneler.overlay.Client;
import io.zitipekko.actors.tunneler.overlay.Dial;
import io.zitipekko.actors.tunneler.overlay.Overlay;
import io.zitipekko.actors.tunneler.overlay.Protocol;
import io.zitipekko.actors.tunneler.status.ChangeLog;
import io.zitipekko.actors.tunneler.status.Counts;
import io.zitipekko.actors.tunneler.status.LastDials;
import io.zitipekko.transport.address.AddressText;
import io.zitipekko.transport.control.RouteErrorCode;
import io.zitipekko.transport.control.RouteException;
import io.zitipekko.transport.logging.LogLine;
import io.zitipekko.transport.refusal.NetworkName;
import io.zitipekko.transport.refusal.RefusalLimiter;
import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.ssh.SshPublicKey;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the clients of all front ends their circuits. Thread-safe.
 *
 * <p>Materialize each flow once and at once, with {@link Circuit#EVENT_LOOP}. If the circuit cannot be opened, the flow
 * and {@link Circuit#opened} fail, and the refusal is counted and logged.
 */
public final class Dials {
    private static final Logger LOG = LoggerFactory.getLogger(Dials.class);
    private static final ByteString RESOLVER = new AppData(Map.of("connType", "resolver")).bytes();

    private static final int HTTP = 80;

    private final OpenCircuits circuits;
    private final Counts counts;
    private final Limits limits;
    private final AtomicLong queued = new AtomicLong();
    private final List<Consumer<DialTable>> subscribers = new CopyOnWriteArrayList<>();
    private final OwnPorts ownPorts = new OwnPorts();
    private final LogOnce unusable = new LogOnce();
    /** A program may try again at once, for as long as its service has no host. */
    private final RefusalLimiter told = RefusalLimiter.everyMinute();

    private volatile DialTable table = DialTable.EMPTY;
    private volatile List<SshPublicKey> sshKeys = List.of();

    public Dials(OpenCircuits circuits, Counts counts, Limits limits) {
        this.circuits = circuits;
        this.counts = counts;
        this.limits = limits;
    }

    /** Each front end adds the ports at which it listens. */
    public OwnPorts ownPorts() {
        return ownPorts;
    }

    /** The services as they are now. */
    public DialTable table() {
        return table;
    }

    /**
     * Gives the subscriber the table now, and then each new one. It must not block: send the table to an actor.
     *
     * @return ends the subscription
     */
    public synchronized Runnable subscribe(Consumer<DialTable> subscriber) {
        subscribers.add(subscriber);
        subscriber.accept(table);
        return () -> subscribers.remove(subscriber);
    }

    /** Later dials of SSH services ask their hosts to accept these keys. */
    public void offer(List<SshPublicKey> keys) {
        sshKeys = List.copyOf(keys);
    }

    /** Replaces the table. Only the engine calls it. */
    public synchronized void follow(DialTable next) {
        table = next;
        counts.outgoing().forgetOld(next.identities());
        counts.incoming().forgetOld(next.identities());
        Map<String, String> problems = new LinkedHashMap<>();
        next.services()
                .forEach(service -> service.problem()
                        .ifPresent(reason -> problems.put(
                                "service " + NetworkName.of(service.name())
                                        + next.owners().in(service.identity().key()) + " cannot be intercepted",
                                reason)));
        try (ChangeLog log = new ChangeLog(LOG)) {
            unusable.logNew(log::warn, problems);
        }
        subscribers.forEach(subscriber -> subscriber.accept(next));
    }

    /** A circuit to the service that {@linkplain DialTable#find intercepts} this client. */
    public Flow<ByteString, ByteString, Circuit> intercepted(Client client) {
        return table.find(client)
                .map(service -> service.service().behindGateway().isPresent()
                                && client.destination().getPort() == HTTP
                        ? HttpsRedirect.to(service.name())
                        : intercepted(service, client))
                .orElseGet(() -> refuse(
                        "",
                        client,
                        new RouteException(
                                RouteErrorCode.GENERIC,
                                table.ownerOf(client)
                                        .map(owner -> client.target() + " " + table.lacks(owner))
                                        .orElse("no service intercepts " + client.target()
                                                + (table.owners().networks().stream()
                                                                .anyMatch(table::isAway)
                                                        ? ", and its network is not connected. After 'down', programs reach the local network there"
                                                        : "")))));
    }

    private Flow<ByteString, ByteString, Circuit> intercepted(DialedService service, Client client) {
        Flow<ByteString, ByteString, Circuit> circuit = dial(
                service, client, service.intercept().map(Intercept::sourceIp).orElse(""));
        if (!FtpControl.isFor(client)) {
            return circuit;
        }
        String name = service.name();
        return new FtpControl(client, other -> table.find(other).isPresent(), reason -> tell(name, client, reason))
                .around(circuit);
    }

    /** A circuit to the service of this name, whatever address the client has dialed. Ignores {@code sourceIp}. */
    public Flow<ByteString, ByteString, Circuit> named(String service, Client client) {
        return table.named(service)
                .map(known -> dial(known, client, ""))
                .orElseGet(() -> refuse(
                        service,
                        client,
                        new RouteException(
                                RouteErrorCode.GENERIC,
                                table.ownerOf(service)
                                        .map(owner -> "it " + table.lacks(owner))
                                        .orElse("no policy lets this identity dial it"))));
    }

    /**
     * A circuit on which the service's host looks up names, with one JSON message in each element.
     *
     * @param nameServer the address of the name server that asks
     */
    public Flow<ByteString, ByteString, Circuit> resolver(DialedService service, InetSocketAddress nameServer) {
        Client client = new Client(Protocol.UDP, nameServer, nameServer);
        return open(
                service,
                new Dial(
                        service.service(),
                        client,
                        RESOLVER,
                        "",
                        service.options().timeout()));
    }

    private Flow<ByteString, ByteString, Circuit> dial(DialedService service, Client client, String sourceIp) {
        Catalog identity = service.identity().catalog();
        // The host knows nothing of this machine's aliases.
        String original = service.share().aliases().get(Intercept.normalized(client.hostname()));
        AppData sent =
                AppData.of(original == null ? client : client.at(original)).withSource(sourceIp, identity);
        DialOptions options = service.options();
        return open(
                service,
                new Dial(
                        service.service(),
                        client,
                        (service.service().isSsh() ? sent.withSshKeys(sshKeys) : sent).bytes(),
                        sent.fill(options.instance(), identity),
                        options.timeout()));
    }

    private Flow<ByteString, ByteString, Circuit> open(DialedService service, Dial dial) {
        // The circuit must not keep the whole catalog of this moment alive.
        String name = service.name();
        String identity = service.identity().key();
        Client client = dial.client();
        OpenCircuits.Right right = new OpenCircuits.Right(
                service.identity().overlay(), service.service().id(), false);
        try {
            circuits.reserve();
        } catch (RouteException full) {
            return refuse(name, client, full);
        }
        LastDials.Watch watch = counts.outgoing().watch(name);
        Flow<ByteString, ByteString, Circuit> flow = dialed(right.identity(), dial);
        if (client.protocol() == Protocol.TCP) {
            flow = watch.around(flow, dial.service(), client.hostname(), () -> dialed(right.identity(), dial));
        }
        return flow.mapMaterializedValue(circuit -> {
            circuits.add(right, circuit);
            if (dial.appData().equals(RESOLVER)) {
                // Its success says nothing about the server, and the name server logs its failure.
                return circuit;
            }
            circuit.opened().whenComplete((_, failure) -> {
                if (failure == null) {
                    counts.dialed(name);
                    watch.opened();
                } else {
                    if (right.identity().isLockout(failure)) {
                        table.networks().demote(identity);
                    }
                    String reason = right.identity().reason(failure);
                    counts.outgoing().failed(name, reason);
                    tell(name, client, reason);
                }
            });
            return circuit;
        });
    }

    private static Flow<ByteString, ByteString, Circuit> dialed(Overlay overlay, Dial dial) {
        try {
            return overlay.dial(dial);
        } catch (RuntimeException e) {
            // It is reported like any failed dial, and frees the circuit's place.
            return failed(e);
        }
    }

    private Flow<ByteString, ByteString, Circuit> refuse(String service, Client client, RouteException reason) {
        tell(service, client, reason.getMessage());
        return failed(reason);
    }

    private static Flow<ByteString, ByteString, Circuit> failed(RuntimeException reason) {
        return Flow.fromSinkAndSource(Sink.<ByteString>cancelled(), Source.<ByteString>failed(reason))
                .mapMaterializedValue(_ -> Circuit.failed(reason));
    }

    /** Counts a connection that has failed after the machine gave up its client's address. */
    public void addressGone(Client client) {
        counts.addressGone();
        String address = AddressText.of(client.source().getAddress());
        told.tell(
                address,
                "address_gone",
                more -> LOG.warn(
                        "a connection to {} was lost: its program used the address {}, which this machine no longer has{}",
                        client.target(),
                        address,
                        more));
    }

    /** Counts a client that gets no circuit. Logs each reason once a minute. */
    public void tell(String service, Client client, String reason) {
        String from = AddressText.of(client.source());
        counts.refused(service, from + " to " + client.target(), reason);
        // Each service counts on its own, because all local programs have the same address.
        told.tell(
                List.of(service, client.source().getAddress()),
                reason,
                more -> LogLine.warn(LOG)
                        .serviceName(service.isEmpty() ? null : service)
                        .log(
                                "{}a connection from {} failed: {}{}",
                                service.isEmpty()
                                        ? ""
                                        : "service " + NetworkName.of(service)
                                                + table.named(service)
                                                        .map(known -> table.owners()
                                                                .in(known.identity()
                                                                        .key()))
                                                        .orElse("")
                                                + ": ",
                                from,
                                reason,
                                more));
    }

    Counts counts() {
        return counts;
    }

    Limits limits() {
        return limits;
    }

    /** The bytes that wait in all UDP flows. */
    AtomicLong queued() {
        return queued;
    }
}
