package io.zitipekko.sdk;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.sdk.auth.ApiSession;
import io.zitipekko.sdk.auth.Credentials;
import io.zitipekko.sdk.auth.EdgeRouterDetail;
import io.zitipekko.sdk.auth.ServiceDetail;
import io.zitipekko.sdk.device.Posture;
import io.zitipekko.sdk.device.PostureReporter;
import io.zitipekko.sdk.dial.DialOptions;
import io.zitipekko.sdk.dial.Dialer;
import io.zitipekko.sdk.dial.GatewayDialer;
import io.zitipekko.sdk.dial.OutgoingConnection;
import io.zitipekko.sdk.dial.RouteTrace;
import io.zitipekko.sdk.edge.EdgeChannels;
import io.zitipekko.sdk.edge.Framing;
import io.zitipekko.sdk.edge.PathListener;
import io.zitipekko.sdk.edge.Urgency;
import io.zitipekko.sdk.host.AcceptedDial;
import io.zitipekko.sdk.host.BindOptions;
import io.zitipekko.sdk.host.Callers;
import io.zitipekko.sdk.host.IncomingConnection;
import io.zitipekko.sdk.host.IncomingConnections;
import io.zitipekko.sdk.host.LiveBinding;
import io.zitipekko.sdk.host.ServiceBinding;
import io.zitipekko.sdk.login.LoginException;
import io.zitipekko.sdk.login.SecondTokens;
import io.zitipekko.sdk.login.TimedCodes;
import io.zitipekko.sdk.session.ControllerClient;
import io.zitipekko.sdk.session.IdentityRenewal;
import io.zitipekko.sdk.session.PeerQueries;
import io.zitipekko.sdk.session.RenewedCertificates;
import io.zitipekko.sdk.session.ServiceCatalog;
import io.zitipekko.sdk.session.SessionKeeper;
import io.zitipekko.sdk.session.SessionListener;
import io.zitipekko.sdk.watch.ControllerDiscovery;
import io.zitipekko.sdk.watch.Reachability;
import io.zitipekko.sdk.watch.RouterReturn;
import io.zitipekko.sdk.watch.ServiceChanges;
import io.zitipekko.sdk.watch.Watches;
import io.zitipekko.transport.container.Redeployment;
import io.zitipekko.transport.identity.ControllerCheck;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.KnownRetirements;
import io.zitipekko.transport.identity.TrustAnchors;
import io.zitipekko.transport.library.Libraries;
import io.zitipekko.transport.retry.Backoff;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.ConnectionFailure;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.thread.Timers;
import io.zitipekko.transport.tls.SslContexts;
import io.zitipekko.transport.verified.HostingEnd;
import io.zitipekko.transport.verified.LocalEnd;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A context's access to a real network. It creates the parts that do the work, connects them with each other, and closes them. The state
 * is theirs: {@link SessionKeeper} has the login, {@link EdgeChannels} the connections to routers, and {@link ServiceCatalog} the services.
 * This class itself keeps only what it must end when it closes: the bindings and the certificate's renewal. {@link OverlayLogin} creates it. Thread-safe.
 */
final class OverlayAccess implements NetworkAccess {
    private static final Logger LOG = LoggerFactory.getLogger(OverlayAccess.class);

    private final ActorSystem system;
    private final ZitiOptions options;
    private final EdgeChannels channels;
    private final SessionKeeper keeper;
    private final ServiceCatalog catalog;
    private final PostureReporter posture;
    private final Dialer dialer;
    private final GatewayDialer gateways;
    private final HostingEnd dialerVerifier;
    private final Callers callers;
    private final Watches watches;
    private final ControllerClient client;
    private final ControllerCheck controllerCheck;
    private final ControllerDiscovery discovery;
    private final Set<ServiceBinding> hosted = ConcurrentHashMap.newKeySet();
    private final KnownRetirements retirements;
    private final Runnable stopWatchingRetirements;
    /** Null unless {@link #startRenewal} was called. */
    private volatile @Nullable IdentityRenewal renewal;

    private volatile Supplier<CompletionStage<?>> afterLogout = () -> CompletableFuture.completedStage(null);

    /** @param onControllers gets the controllers' addresses when they have changed */
    OverlayAccess(
            ActorSystem system,
            ZitiIdentityFile file,
            Credentials credentials,
            TrustAnchors anchors,
            ZitiOptions options,
            Consumer<List<URI>> onControllers,
            boolean reportsPosture) {
        Redeployment.keepWhile(system);
        this.controllerCheck = file.controllerCheck();
        SSLContext tls = credentials instanceof Credentials.Certificate certificate
                ? tls(certificate.identity())
                : SslContexts.anonymousClientOfControllers(anchors, options.clock(), controllerCheck);
        this.system = system;
        this.options = options;
        this.channels = new EdgeChannels(system, options);
        this.client = new ControllerClient(
                file.controllers(),
                tls,
                options.httpTimeout(),
                new SecondTokens(options.login().tokens(), options.clock()));
        client.keepConnections();
        client.bePatientWhile(channels::awaitsBusyRouter);
        RouterReturn returning = new RouterReturn(
                EdgeChannels.TIMER,
                system.dispatcher(),
                () -> ThreadLocalRandom.current().nextLong());
        this.discovery = new ControllerDiscovery(system, client, channels, returning, onControllers);
        channels.onControllers(discovery::named);
        TimedCodes codes = new TimedCodes(options.login().codes(), options.clock());
        this.keeper = new SessionKeeper(
                system,
                client,
                credentials,
                file.configTypes(),
                anchors,
                options.withLogin(options.login().withCodes(codes)),
                new SessionForwarder());
        this.catalog = new ServiceCatalog(client, keeper, options.clock(), channels.peers()::routers);
        this.posture = new PostureReporter(system, client, keeper, codes, options.clock());
        LocalEnd local = PeerQueries.localEnd(system, client, keeper);
        this.dialer = new Dialer(keeper, catalog, channels, reportsPosture ? posture : Posture.SILENT, local);
        this.gateways = new GatewayDialer(system, client, controllerCheck, keeper, catalog, posture);
        this.dialerVerifier = new HostingEnd(local);
        // Not keeper.authenticated: a 401 for a lookup of roles must not end the login, whose listeners may still work.
        this.callers = new Callers(
                Timers.of(system),
                (path, body) -> keeper.session().thenCompose(now -> client.post("/" + path, body, now.token())));
        this.watches = new Watches(system, keeper, catalog, channels, returning);
        channels.listen(new OutageRecovery());
        channels.peers().controllers(client.controllers());
        this.retirements = anchors.retirements();
        client.follow(retirements);
        this.stopWatchingRetirements = retirements.onChange(() -> {
            client.reconnect();
            keeper.checkCertificate();
        });
    }

    /** Passes new sessions and tokens to the other parts of this context. */
    private final class SessionForwarder implements SessionListener {
        @Override
        public void onNewSession(ApiSession session) {
            catalog.forgetAll();
            channels.retireOthersThan(session);
            discovery.use(session);
        }

        @Override
        public void onNewToken(ApiSession session) {
            channels.use(session);
            discovery.renewed(session);
        }

        @Override
        public boolean isUsed(ApiSession replaced) {
            return channels.isUsed(replaced);
        }
    }

    /** Catches up after an outage: repeats the requests that it has swallowed, and looks for other routers. */
    private final class OutageRecovery implements PathListener {
        @Override
        public void onPathBack(boolean busy) {
            if (!busy) {
                client.repeatUnanswered();
            }
            if (keeper.refusal().isEmpty()) {
                // Renews the token, which may have expired during the outage.
                keeper.session();
            }
        }

        @Override
        public void onRouterWanted() {
            if (keeper.refusal().isEmpty()) {
                catalog.forgetRouters();
                catalog.edgeRouters()
                        .thenAcceptBoth(
                                keeper.session(), (routers, session) -> channels.connectInstead(session, routers));
            }
        }
    }

    /** The first login. If it fails, this access is closed, unless the options say to keep trying and a retry may help. */
    CompletionStage<OverlayAccess> logIn() {
        long deadline = System.nanoTime() + TimeUnit.NANOSECONDS.convert(options.httpTimeout());
        return firstSession(new Backoff(Urgency.IN_USE.whenBusy()), deadline).handle((_, failure) -> {
            if (failure == null) {
                return this;
            }
            Throwable cause = ZitiException.unwrapped(failure);
            if (options.keepsTrying() && !OverlayLogin.isPermanent(cause)) {
                LOG.warn("not logged in yet: {}", Explanation.of(failure));
                return this;
            }
            // The other parts start only when they are used.
            stopWatchingRetirements.run();
            channels.close();
            keeper.close();
            client.releaseConnections();
            throw cause instanceof LoginException refused
                    ? refused
                    : new ZitiException(
                            "login failed: " + Libraries.explain(cause).orElseGet(() -> Cause.text(cause)), cause);
        });
    }

    /** A busy controller turns handshakes away. That should delay an application's start, and not fail it. */
    private CompletionStage<ApiSession> firstSession(Backoff pauses, long deadline) {
        return keeper.session().exceptionallyCompose(failure -> {
            Duration pause = pauses.next();
            boolean waits = ConnectionFailure.of(failure) == ConnectionFailure.BUSY
                    && !options.keepsTrying()
                    && pause.toNanos() < deadline - System.nanoTime();
            return waits
                    ? Timers.of(system).pause(pause).thenCompose(_ -> firstSession(pauses, deadline))
                    : CompletableFuture.failedStage(failure);
        });
    }

    /** Takes sessions from this source instead of logging in. Call it before {@link #logIn}. */
    void borrowSessions(Supplier<CompletionStage<ApiSession>> sessions) {
        keeper.borrow(sessions);
    }

    /** From now on, renews the certificate before it expires, and saves the new one in {@code store}. May block. */
    void startRenewal(ZitiIdentityFile file, Identity current, RenewedCertificates store) {
        recordControllerIds(file, store);
        renewal = new IdentityRenewal(
                system,
                current,
                client,
                keeper,
                store,
                renewed -> new ControllerClient(
                        file.controllers(), tls(renewed.withRetirements(retirements)), options.httpTimeout()),
                this::use,
                options.clock());
    }

    /** New connections use this certificate, which may be that of another identity. Open ones go on. */
    void use(Identity stored) {
        Identity renewed = stored.withRetirements(retirements);
        ControllerClient before = client.unchanged();
        client.use(tls(renewed));
        keeper.use(new Credentials.Certificate(renewed), before);
    }

    /** {@link #close} waits for this step, which must not fail. */
    void afterLogout(Supplier<CompletionStage<?>> step) {
        afterLogout = step;
    }

    private SSLContext tls(Identity identity) {
        return SslContexts.client(identity.dialingControllers(controllerCheck));
    }

    /** Records a controller's SPIFFE id that the login has shown, so that the next start requires it. May block. */
    void recordControllerIds(ZitiIdentityFile loaded, RenewedCertificates store) {
        if (controllerCheck.requiresId() && !Objects.equals(loaded.ca(), RenewedCas.withControllerIds(loaded.ca()))) {
            store.recordControllerIds();
        }
    }

    @Override
    public CompletionStage<ApiSession> apiSession() {
        return keeper.session();
    }

    @Override
    public CompletionStage<List<ServiceDetail>> services() {
        return catalog.services();
    }

    @Override
    public CompletionStage<List<ServiceDetail>> services(Collection<String> configTypes) {
        return catalog.services(configTypes);
    }

    @Override
    public Source<ServiceChanges, NotUsed> serviceChanges(Collection<String> configTypes) {
        return watches.services(configTypes);
    }

    @Override
    public CompletionStage<String> identityName() {
        return keeper.session().thenApply(ApiSession::identityName);
    }

    @Override
    public Optional<Instant> certificateExpiry() {
        return keeper.certificate()
                .map(own -> own.clientChain().getFirst().getNotAfter().toInstant());
    }

    ActorSystem system() {
        return system;
    }

    Dialer dialer() {
        return dialer;
    }

    GatewayDialer gateways() {
        return gateways;
    }

    Optional<ApiSession> lastSession() {
        return keeper.last();
    }

    TunnelerView tunnelerView() {
        return new TunnelerView(
                this, client, watches, channels, new Reachability(keeper, catalog, channels, options.probeTimeout()));
    }

    @Override
    public CompletionStage<Optional<ServiceDetail>> service(String name) {
        return catalog.service(name);
    }

    @Override
    public CompletionStage<ServiceDetail> knownService(String name) {
        return catalog.currentService(name);
    }

    @Override
    public CompletionStage<List<EdgeRouterDetail>> edgeRouters() {
        return catalog.edgeRouters();
    }

    @Override
    public Flow<ByteString, ByteString, CompletionStage<OutgoingConnection>> dial(
            String service, DialOptions dialOptions, Framing framing) {
        return dialer.outgoing(service, dialOptions, framing);
    }

    @Override
    public CompletionStage<RouteTrace> trace(String service, DialOptions dialOptions) {
        return dialer.trace(service, dialOptions);
    }

    @Override
    public CompletionStage<JsonNode> get(String path) {
        return keeper.authenticated(session -> client.get("/" + path, session.token()));
    }

    @Override
    public CompletionStage<JsonNode> post(String path, JsonNode body) {
        return keeper.authenticated(session -> client.post("/" + path, body, session.token()));
    }

    @Override
    public Source<AcceptedDial, CompletionStage<ServiceBinding>> bind(String service, BindOptions bindOptions) {
        return Source.fromGraph(incoming(service, bindOptions, Optional.of(callers)))
                .mapMaterializedValue(bound -> {
                    bound.thenAccept(this::remember);
                    return bound;
                });
    }

    LiveBinding serve(String service, BindOptions bindOptions, Consumer<IncomingConnection> clients) {
        LiveBinding binding = incoming(service, bindOptions, Optional.empty()).serve(clients);
        remember(binding);
        return binding;
    }

    private IncomingConnections incoming(String service, BindOptions bindOptions, Optional<Callers> lookup) {
        return new IncomingConnections(
                system, options, keeper, catalog, channels, service, bindOptions, posture, dialerVerifier, lookup);
    }

    private void remember(ServiceBinding binding) {
        hosted.add(binding);
        binding.whenUnbound().whenComplete((_, _) -> hosted.remove(binding));
        // close() may have missed this binding.
        if (channels.isClosed()) {
            binding.unbind();
        }
    }

    @Override
    public long undelivered() {
        return channels.undelivered();
    }

    @Override
    public CompletionStage<Done> close() {
        IdentityRenewal running = renewal;
        if (running != null) {
            running.close();
        }
        stopWatchingRetirements.run();
        posture.close();
        watches.close();
        callers.close();
        // Unbind first. Otherwise routers would send new clients while the channels drain, only to have them cut off.
        List.copyOf(hosted).forEach(ServiceBinding::unbind);
        return channels.close()
                .thenCompose(_ -> keeper.close())
                .whenComplete((_, _) -> client.releaseConnections())
                .thenCompose(_ -> afterLogout.get())
                .thenApply(_ -> Done.getInstance());
    }
}
