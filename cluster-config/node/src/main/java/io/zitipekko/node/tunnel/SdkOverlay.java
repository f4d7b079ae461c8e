package io.zitipekko.node.tunnel;

import static io.zitipekko.bodies.json.SharedMapper.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.tunneler.EngineSettings;
import io.zitipekko.actors.tunneler.config.Intercept;
import io.zitipekko.actors.tunneler.overlay.Binding;
import io.zitipekko.actors.tunneler.overlay.Catalog;
import io.zitipekko.actors.tunneler.overlay.Circuit;
import io.zitipekko.actors.tunneler.overlay.Client;
import io.zitipekko.actors.tunneler.overlay.Dial;
import io.zitipekko.actors.tunneler.overlay.IncomingDial;
import io.zitipekko.actors.tunneler.overlay.Overlay;
import io.zitipekko.actors.tunneler.overlay.Precedence;
import io.zitipekko.actors.tunneler.overlay.Protocol;
import io.zitipekko.actors.tunneler.overlay.Rank;
import io.zitipekko.actors.tunneler.overlay.Service;
import io.zitipekko.actors.tunneler.overlay.Terminator;
import io.zitipekko.sdk.TunnelerView;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.auth.ApiAnswers;
import io.zitipekko.sdk.auth.ApiException;
import io.zitipekko.sdk.auth.ServiceDetail;
import io.zitipekko.sdk.dial.DialOptions;
import io.zitipekko.sdk.dial.OutgoingConnection;
import io.zitipekko.sdk.edge.Framing;
import io.zitipekko.sdk.watch.IdentityDetail;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.dial.HttpProxy;
import io.zitipekko.transport.identity.LoginRefusal;
import io.zitipekko.transport.logging.LogLine;
import io.zitipekko.transport.refusal.RefusalLimiter;
import io.zitipekko.transport.resume.WaitingConnections;
import io.zitipekko.transport.ssh.SshVersion;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The network as an identity sees it through the SDK. It ends with its {@link ZitiContext}, which the caller closes. */
public final class SdkOverlay implements Overlay {
    private static final Set<LoginRefusal.Reason> LOCKOUTS = Set.of(
            LoginRefusal.Reason.IDENTITY_DISABLED,
            LoginRefusal.Reason.IDENTITY_DELETED,
            LoginRefusal.Reason.PERSON_REVOKED,
            LoginRefusal.Reason.PERSON_DEACTIVATED);

    private static final Logger LOG = LoggerFactory.getLogger(SdkOverlay.class);
    /** The SDK fails a circuit for a longer one, which IPv6 allows. */
    private static final int MAX_DATAGRAM = 65_507;

    private final ActorSystem<?> system;
    private final ZitiContext ziti;
    /** Whether the user has named the services, and waits for a log line about each. */
    private final boolean named;

    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    /** A client may try again at once, for as long as the server is down. */
    private final RefusalLimiter failures = RefusalLimiter.everyMinute();

    private volatile Supplier<Catalog> catalog = () -> Catalog.unavailable("no controller has listed its services yet");
    private volatile Set<TransportAddress> nodes = Set.of();
    private volatile Optional<SshVersion> ssh = Optional.empty();

    // Guarded by this. The SDK passes on the same object for a service that has not changed.
    private IdentityHashMap<ServiceDetail, Service> converted = new IdentityHashMap<>();
    private @Nullable IdentityDetail convertedFor;

    private SdkOverlay(ActorSystem<?> system, ZitiContext ziti, boolean named) {
        this.system = system;
        this.ziti = ziti;
        this.named = named;
        TunnelerView.of(ziti).onPeers(peers -> nodes = withProxies(peers));
    }

    /** A service may include the address of the HTTP proxy, which leads to these peers. */
    private static Set<TransportAddress> withProxies(Set<TransportAddress> peers) {
        HttpProxy.Choice choice = HttpProxy.Choice.ofTheJvm();
        return Stream.concat(
                        peers.stream(),
                        peers.stream()
                                .flatMap(peer -> choice.to(peer.host(), peer.port()).stream())
                                .map(proxy -> TransportAddress.tls(proxy.host(), proxy.port())))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Has all services of the identity with their configs, and follows their changes. */
    public static SdkOverlay following(ActorSystem<?> system, ZitiContext ziti) {
        SdkOverlay overlay = new SdkOverlay(system, ziti, false);
        TunnelerView.of(ziti).onSshVersion(announced -> {
            if (!announced.equals(overlay.ssh)) {
                overlay.ssh = announced;
                overlay.listeners.forEach(Runnable::run);
            }
        });
        ziti.serviceChanges(EngineSettings.CONFIG_TYPES)
                .zipLatest(TunnelerView.of(ziti).identityChanges())
                .runForeach(
                        now -> {
                            // The engine converts it, once for many changes, and not on the event loop.
                            overlay.catalog = () ->
                                    overlay.catalog(now.second(), now.first().services());
                            overlay.listeners.forEach(Runnable::run);
                        },
                        system);
        return overlay;
    }

    /**
     * Has these services without configs, whether or not they exist. Each dial and bind finds out, and says why not. So
     * it asks controllers nothing about the identity's other services.
     */
    public static SdkOverlay named(ActorSystem<?> system, ZitiContext ziti, Collection<String> services) {
        SdkOverlay overlay = new SdkOverlay(system, ziti, true);
        Catalog fixed = new Catalog(
                "",
                "",
                Rank.DEFAULT,
                services.stream()
                        .distinct()
                        .map(name -> new Service(
                                name, name, true, true, true, Map.of(), OptionalInt.empty(), Optional.empty()))
                        .toList(),
                Optional.empty());
        overlay.catalog = () -> fixed;
        return overlay;
    }

    private synchronized Catalog catalog(IdentityDetail identity, List<ServiceDetail> services) {
        IdentityHashMap<ServiceDetail, Service> before =
                identity.equals(convertedFor) ? converted : new IdentityHashMap<>();
        IdentityHashMap<ServiceDetail, Service> now = new IdentityHashMap<>();
        services.forEach(service ->
                now.put(service, before.containsKey(service) ? before.get(service) : service(identity, service)));
        converted = now;
        convertedFor = identity;
        return new Catalog(
                identity.name(),
                identity.displayName(),
                JSON.createObjectNode()
                        .setAll(new TreeMap<>(identity.appData()))
                        .toString(),
                new Rank(
                        identity.defaultCost(),
                        Precedence.valueOf(identity.defaultPrecedence().name())),
                services.stream().map(now::get).toList(),
                Optional.empty(),
                ssh);
    }

    private static Service service(IdentityDetail identity, ServiceDetail service) {
        Integer cost = identity.costs().get(service.id());
        return new Service(
                service.id(),
                service.name(),
                service.encryptionRequired(),
                service.mayDial(),
                service.mayBind(),
                service.config().entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, config -> config.getValue().toString())),
                cost == null ? OptionalInt.empty() : OptionalInt.of(cost),
                Optional.ofNullable(identity.precedences().get(service.id()))
                        .map(own -> Precedence.valueOf(own.name())),
                service.autoVerified());
    }

    @Override
    public Catalog catalog() {
        return catalog.get();
    }

    @Override
    public Runnable onChange(Runnable listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    @Override
    public Set<TransportAddress> nodes() {
        return nodes;
    }

    @Override
    public CompletionStage<Optional<String>> check() {
        return TunnelerView.of(ziti).problem();
    }

    @Override
    public CompletionStage<JsonNode> call(String path, Optional<JsonNode> body) {
        return body.map(json -> ziti.post(path, json))
                .orElseGet(() -> ziti.get(path))
                .exceptionallyCompose(failure ->
                        ZitiException.unwrapped(failure) instanceof ApiException refusal && refusal.status() == 404
                                ? CompletableFuture.completedStage(JSON.missingNode())
                                : CompletableFuture.failedStage(failure));
    }

    @Override
    public Optional<String> apiSessionId() {
        return TunnelerView.of(ziti).apiSessionId();
    }

    @Override
    public boolean isLockout(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .flatMap(cause -> ApiAnswers.loginRefusal(cause).stream())
                .anyMatch(refusal -> LOCKOUTS.contains(refusal.reason()));
    }

    @Override
    public Optional<WaitingConnections> waiting() {
        return Optional.of(TunnelerView.of(ziti).waiting());
    }

    @Override
    public String reason(Throwable failure) {
        return ZitiException.reasonOf(failure);
    }

    @Override
    public Flow<ByteString, ByteString, Circuit> dial(Dial dial) {
        TunnelerView view = TunnelerView.of(ziti);
        Optional<String> webApp = dial.service().behindGateway();
        if (webApp.isPresent()) {
            Client client = dial.client();
            HostPort app = new HostPort(
                    Intercept.normalized(client.hostname()),
                    client.destination().getPort());
            return Circuit.of(
                    client.guest() ? view.toGatewayForBrowsers(app) : view.toGatewayForAnyClient(webApp.get(), app));
        }
        String service = dial.service().name();
        // The SDK learns of a rename before the engine does.
        Optional<String> id =
                named ? Optional.empty() : Optional.of(dial.service().id());
        DialOptions any = DialOptions.DEFAULTS
                .withAppData(dial.appData())
                .withTimeout(dial.timeout().orElse(DialOptions.DEFAULTS.timeout()));
        DialOptions options = dial.instance().isEmpty() ? any : any.withInstance(dial.instance());
        Flow<ByteString, ByteString, CompletionStage<OutgoingConnection>> flow =
                dial.client().protocol() == Protocol.UDP
                        ? datagrams(view.dial(service, id, options, Framing.DATAGRAMS))
                        : view.dial(service, id, options, Framing.BYTES);
        return Circuit.of(flow.mapMaterializedValue(connected -> connected.thenAccept(connection -> LogLine.debug(LOG)
                .circuit(connection.circuitId())
                .serviceName(service)
                .routerName(connection.router())
                .log("{}: circuit {} via router {}", service, connection.circuitId(), connection.router()))));
    }

    static <M> Flow<ByteString, ByteString, M> datagrams(Flow<ByteString, ByteString, M> circuit) {
        return Flow.of(ByteString.class)
                .filter(data -> data.size() <= MAX_DATAGRAM)
                .viaMat(circuit, Keep.right());
    }

    @Override
    public Terminator host(Binding binding, Consumer<IncomingDial> clients) {
        return new SdkTerminator(ziti, binding, named, client -> clients.accept(new SdkDial(system, client, failures)));
    }
}
