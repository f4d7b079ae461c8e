package io.zitipekko.sdk;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.sdk.auth.ApiException;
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
import io.zitipekko.transport.identity.InvalidIdentityException;
import io.zitipekko.transport.identity.KnownRetirements;
import io.zitipekko.transport.identity.TrustAnchors;
import io.zitipekko.transport.library.Libraries;
import io.zitipekko.transport.pkcs11.Pkcs11Exception;
import io.zitipekko.transport.retry.Backoff;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.ConnectionFailure;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.thread.Timers;
import io.zitipekko.transport.tls.SslContexts;
import io.zitipekko.transport.verified.HostingEnd;
import io.zitipekko.transport.verified.LocalEnd;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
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
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One login to a real network: wires the parts that keep it alive, dial and host. Thread-safe. */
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
    private final HostingEnd dialers;
    private final Callers callers;
    private final Watches watches;
    private final ControllerClient client;
    private final ControllerCheck controllerCheck;
    private final ControllerDiscovery discovery;
    private final Set<ServiceBinding> hosted = ConcurrentHashMap.newKeySet();
    private final KnownRetirements retirements;
    private final Runnable unfollow;
    private volatile @Nullable IdentityRenewal renewal;
    private volatile Supplier<CompletionStage<?>> afterLogout = () -> CompletableFuture.completedStage(null);

    private OverlayAccess(
            ActorSystem system,
            ZitiIdentityFile file,
            Credentials credentials,
            TrustAnchors anchors,
            ZitiOptions options,
            Consumer<List<URI>> controllers,
            boolean ofThisMachine) {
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
        this.discovery = new ControllerDiscovery(system, client, channels, returning, controllers);
        channels.onControllers(discovery::named);
        TimedCodes codes = new TimedCodes(options.login().codes(), options.clock());
        this.keeper = new SessionKeeper(
                system,
                client,
                credentials,
                file.configTypes(),
                anchors,
                options.withLogin(options.login().withCodes(codes)),
                new Session());
        this.catalog = new ServiceCatalog(client, keeper, options.clock(), channels.peers()::routers);
        this.posture = new PostureReporter(system, client, keeper, codes, options.clock());
        LocalEnd local = PeerQueries.localEnd(system, client, keeper);
        this.dialer = new Dialer(keeper, catalog, channels, ofThisMachine ? posture : Posture.SILENT, local);
        this.gateways = new GatewayDialer(system, client, controllerCheck, keeper, catalog, posture);
        this.dialers = new HostingEnd(local);
        // A refused lookup of roles does not end the login, whose listeners may still work.
        this.callers = new Callers(
                Timers.of(system),
                (path, body) -> keeper.session().thenCompose(now -> client.post("/" + path, body, now.token())));
        this.watches = new Watches(system, keeper, catalog, channels, returning);
        channels.listen(new Paths());
        channels.peers().controllers(client.controllers());
        this.retirements = anchors.retirements();
        client.follow(retirements);
        this.unfollow = retirements.onChange(() -> {
            client.reconnect();
            keeper.checkCertificate();
        });
    }

    /** Passes new sessions and tokens to the other parts of this context. */
    private final class Session implements SessionListener {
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

    private final class Paths implements PathListener {
        @Override
        public void onPathBack(boolean busy) {
            if (!busy) {
                client.repeatUnanswered();
            }
            if (keeper.refusal().isEmpty()) {
                // The token may have expired meanwhile.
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

    static CompletionStage<OverlayAccess> connect(
            ClassicActorSystemProvider system, ZitiIdentityFile identity, ZitiOptions options) {
        return withCertificate(system, identity, options, loaded(identity, options), _ -> {})
                .started();
    }

    static CompletionStage<OverlayAccess> connect(
            ClassicActorSystemProvider system, Path identityFile, ZitiOptions options) throws IOException {
        StoredIdentity stored = new StoredIdentity(identityFile);
        ZitiIdentityFile identity = ZitiIdentityFile.read(identityFile);
        if (identity.identityConfig().isEmpty()) {
            return connect(system, identity, options);
        }
        KnownRetirements retired = StoredIdentity.retirements(identityFile);
        Optional<ZitiIdentityFile> waiting = stored.waiting();
        CompletionStage<OverlayAccess> connected;
        try {
            connected = renewing(system, identity, options, stored, retired);
        } catch (InvalidIdentityException incomplete) {
            // The last process may have ended after it had replaced only one of two files.
            return adopting(system, waiting.orElseThrow(() -> incomplete), options, stored, retired);
        }
        return connected.exceptionallyCompose(failure -> {
            // The last process may have ended after the controller confirmed a renewed certificate and before the
            // certificate was stored. So log in with the waiting certificate.
            boolean refused =
                    ZitiException.unwrapped(failure).getCause() instanceof ApiException api && api.isUnauthorized();
            return !refused || waiting.isEmpty()
                    ? CompletableFuture.failedStage(failure)
                    : adopting(system, waiting.get(), options, stored, retired);
        });
    }

    private static CompletionStage<OverlayAccess> adopting(
            ClassicActorSystemProvider system,
            ZitiIdentityFile waiting,
            ZitiOptions options,
            StoredIdentity stored,
            KnownRetirements retired) {
        return renewing(system, waiting, options, stored, retired).thenApply(ziti -> {
            if (!options.renewal()) {
                return ziti;
            }
            try {
                stored.adopt();
            } catch (IOException e) {
                // The login works, and the certificate still waits beside the file for the next start.
                LOG.warn("the renewed certificate cannot be stored: {}", Explanation.of(e));
            }
            return ziti;
        });
    }

    static CompletionStage<OverlayAccess> renewing(
            ClassicActorSystemProvider system,
            ZitiIdentityFile identity,
            ZitiOptions options,
            RenewedCertificates store,
            KnownRetirements retired) {
        Identity loaded = loaded(identity, options).withRetirements(retired);
        // Without renewals the file belongs to somebody else, so nothing in it changes.
        OverlayAccess ziti =
                withCertificate(system, identity, options, loaded, options.renewal() ? store::useControllers : _ -> {});
        return ziti.started().thenApply(started -> {
            if (!options.renewal()) {
                return started;
            }
            ziti.recordControllerIds(identity, store);
            ziti.renewal = new IdentityRenewal(
                    ziti.system,
                    loaded,
                    ziti.client,
                    ziti.keeper,
                    store,
                    other -> new ControllerClient(
                            identity.controllers(),
                            ziti.tls(other.withRetirements(ziti.retirements)),
                            options.httpTimeout()),
                    ziti::use,
                    options.clock());
            return started;
        });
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

    static Identity loaded(ZitiIdentityFile identity, ZitiOptions options) {
        return Identity.load(identity.identityConfig()
                        .orElseThrow(() -> new IllegalArgumentException(
                                "the identity has no certificate (expected: a certificate, or other"
                                        + " credentials to log in with)")))
                .withClock(options.clock());
    }

    private static OverlayAccess withCertificate(
            ClassicActorSystemProvider system,
            ZitiIdentityFile identity,
            ZitiOptions options,
            Identity loaded,
            Consumer<List<URI>> controllers) {
        return new OverlayAccess(
                system.classicSystem(),
                identity,
                new Credentials.Certificate(loaded),
                loaded.anchors(),
                options,
                controllers,
                true);
    }

    /** See {@link TunnelerView#connectForBrowser}. */
    static CompletionStage<OverlayAccess> connectForBrowser(
            ClassicActorSystemProvider system, ZitiIdentityFile identity, ZitiOptions options) {
        return ofGateway(system, identity, loaded(identity, options), options).started();
    }

    /** See {@link TunnelerView#connectForDevice}. */
    static CompletionStage<OverlayAccess> connectForDevice(
            ClassicActorSystemProvider system,
            ZitiIdentityFile network,
            Supplier<CompletionStage<ApiSession>> sessions,
            ZitiOptions options) {
        return sessions.get().thenCompose(first -> {
            OverlayAccess context = ofGateway(system, network, first.routerIdentity(), options);
            context.keeper.borrow(sessions);
            return context.started();
        });
    }

    private static OverlayAccess ofGateway(
            ClassicActorSystemProvider system, ZitiIdentityFile network, Identity own, ZitiOptions options) {
        return new OverlayAccess(
                system.classicSystem(),
                network,
                new Credentials.Certificate(own),
                own.anchors(),
                options,
                _ -> {},
                false);
    }

    static CompletionStage<OverlayAccess> connect(
            ClassicActorSystemProvider system,
            ZitiIdentityFile identity,
            Credentials given,
            ZitiOptions options,
            KnownRetirements retired) {
        Credentials credentials = given instanceof Credentials.Certificate own
                ? new Credentials.Certificate(own.identity().withRetirements(retired))
                : given;
        TrustAnchors anchors = credentials instanceof Credentials.Certificate certificate
                ? certificate.identity().anchors()
                : identity.trust().with(retired);
        return new OverlayAccess(system.classicSystem(), identity, credentials, anchors, options, _ -> {}, true)
                .started();
    }

    /** Whether a login that has failed for this reason would fail again. */
    static boolean isLasting(Throwable cause) {
        return cause instanceof LoginException
                || cause instanceof IllegalArgumentException
                || Pkcs11Exception.isOfLogin(cause)
                || Libraries.isConflict(cause)
                || Stream.of(cause, cause.getCause())
                        .anyMatch(each -> each instanceof ApiException refusal && !refusal.isUnableToServe());
    }

    /** A busy controller turns handshakes away, which should cost an application a wait and not its start. */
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

    private CompletionStage<OverlayAccess> started() {
        long deadline = System.nanoTime() + TimeUnit.NANOSECONDS.convert(options.httpTimeout());
        return firstSession(new Backoff(Urgency.IN_USE.whenBusy()), deadline).handle((_, failure) -> {
            if (failure != null && options.keepsTrying() && !isLasting(ZitiException.unwrapped(failure))) {
                LOG.warn("not logged in yet: {}", Explanation.of(failure));
            } else if (failure != null) {
                unfollow.run();
                channels.close();
                keeper.close();
                client.releaseConnections();
                Throwable cause = ZitiException.unwrapped(failure);
                throw cause instanceof LoginException refused
                        ? refused
                        : new ZitiException(
                                "login failed: " + Libraries.explain(cause).orElseGet(() -> Cause.text(cause)), cause);
            }
            return this;
        });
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
                system, options, keeper, catalog, channels, service, bindOptions, posture, dialers, lookup);
    }

    private void remember(ServiceBinding binding) {
        hosted.add(binding);
        binding.whenUnbound().whenComplete((_, _) -> hosted.remove(binding));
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
        unfollow.run();
        posture.close();
        watches.close();
        callers.close();
        // Routers would send further clients during the wait, and these would lose their connections at its end.
        List.copyOf(hosted).forEach(ServiceBinding::unbind);
        return channels.close()
                .thenCompose(_ -> keeper.close())
                .whenComplete((_, _) -> client.releaseConnections())
                .thenCompose(_ -> afterLogout.get())
                .thenApply(_ -> Done.getInstance());
    }
}
