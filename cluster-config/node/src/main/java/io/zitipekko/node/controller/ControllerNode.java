package io.zitipekko.node.controller;

import io.zitipekko.actors.controller.ControllerContext;
import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.cluster.MemberSettings;
import io.zitipekko.actors.controller.event.access.ConnectionRefusals;
import io.zitipekko.actors.controller.event.output.EventOutput;
import io.zitipekko.actors.controller.event.output.EventOutputSettings;
import io.zitipekko.actors.controller.event.output.RunningWebhooks;
import io.zitipekko.actors.controller.login.NetworkCa;
import io.zitipekko.actors.controller.raft.folder.NetworkMarker;
import io.zitipekko.actors.controller.settings.PublicName;
import io.zitipekko.actors.model.type.Cas;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.api.ControllerApi;
import io.zitipekko.api.client.ClientContext;
import io.zitipekko.api.client.SessionCallers;
import io.zitipekko.api.dashboard.DashboardRoutes;
import io.zitipekko.api.diagnosis.DiagnosisRoutes;
import io.zitipekko.api.download.DownloadRoutes;
import io.zitipekko.api.fabric.ClusterMembership;
import io.zitipekko.api.fabric.SnapshotRoutes;
import io.zitipekko.api.history.HistoryRoutes;
import io.zitipekko.api.http.ApiContext;
import io.zitipekko.api.http.ApiRoutes;
import io.zitipekko.api.http.ApiSettings;
import io.zitipekko.api.http.server.HttpLimits;
import io.zitipekko.api.metrics.ControllerMetrics;
import io.zitipekko.api.metrics.MetricsRoutes;
import io.zitipekko.api.oidc.Issuers;
import io.zitipekko.api.oidc.OidcContext;
import io.zitipekko.api.oidc.RedirectRules;
import io.zitipekko.api.page.PageRoutes;
import io.zitipekko.api.portal.PortalRoutes;
import io.zitipekko.api.retirement.AcmeKeys;
import io.zitipekko.api.retirement.ReplacementRoutes;
import io.zitipekko.api.retirement.RetirementRoutes;
import io.zitipekko.api.webhook.WebhookRoutes;
import io.zitipekko.config.ControllerConfig;
import io.zitipekko.config.SettingsDigests;
import io.zitipekko.node.NodeException;
import io.zitipekko.node.agent.AgentSocket;
import io.zitipekko.node.agent.ProcessInfo;
import io.zitipekko.node.agent.ProcessSocket;
import io.zitipekko.node.cluster.MemberCalls;
import io.zitipekko.node.cluster.MemberHello;
import io.zitipekko.node.cluster.PreferredLeader;
import io.zitipekko.node.cluster.RunningMember;
import io.zitipekko.node.publicname.PublicSite;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.tls.engine.NativeTls;
import io.zitipekko.transport.tls.listener.TlsServerProtocol;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running controller: model, sessions and fabric, with the listeners for routers and HTTP clients. */
public final class ControllerNode {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerNode.class);

    /** Short, because a machine without a battery may get the right time only after the start. */
    private static final Duration LOOK_AT_CERTIFICATES_EVERY = Duration.ofMinutes(1);

    private static final Executor AFTER_LAST_ANSWERS = CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS);

    private final ControllerSystem controller;
    private final ControllerListeners listeners;
    private final List<EventOutput> events;
    private final RunningWebhooks webhooks;

    private final Path dataDir;
    /** Answers our {@code agent} commands. */
    private final AgentSocket agent;
    /** Answers OpenZiti's command line. */
    private final Optional<ProcessSocket> process;

    private final FabricFiles fabric;

    private volatile AutoCloseable administrator = () -> {};

    private ControllerNode(
            ControllerSystem controller,
            ControllerListeners listeners,
            List<EventOutput> events,
            RunningWebhooks webhooks,
            Path dataDir,
            AgentSocket agent,
            Optional<ProcessSocket> process,
            FabricFiles fabric) {
        this.agent = agent;
        this.fabric = fabric;
        this.process = process;
        this.dataDir = dataDir;
        this.controller = controller;
        this.listeners = listeners;
        this.events = events;
        this.webhooks = webhooks;
    }

    /**
     * Starts a controller. Completes when all listeners accept connections and all APIs work. A controller that is one
     * of several first waits for its log. Fails with a single cause and then leaves nothing running.
     */
    public static CompletionStage<ControllerNode> start(ControllerConfig file, Clock clock) {
        return start(file, clock, new CompletableFuture<Void>());
    }

    /** @param abort fails the start if it still waits for other controllers. A start that needs none goes on */
    public static CompletionStage<ControllerNode> start(ControllerConfig file, Clock clock, CompletionStage<?> abort) {
        NativeTls.prepare();
        return file.cluster().host().isPresent()
                ? MemberStart.start(file, clock, abort)
                : start(file, clock, context -> CompletableFuture.completedFuture(null));
    }

    /**
     * Starts a controller with a new store and creates its first administrator before any listener opens. Combines
     * {@link ControllerInit} and {@link #start}, which saves a second start.
     */
    public static CompletionStage<ControllerNode> startNew(
            ControllerConfig file, String user, String password, Clock clock) {
        ControllerInit.check(user, password, ControllerInit.DEFAULT_NAME);
        NativeTls.prepare();
        return start(
                file,
                clock,
                context -> ControllerInit.createAdministrator(context, user, password, ControllerInit.DEFAULT_NAME));
    }

    private static CompletionStage<ControllerNode> start(
            ControllerConfig file, Clock clock, Function<ControllerContext, CompletionStage<Void>> beforeListening) {
        return ControllerSystem.start(file, clock)
                .thenCompose(controller -> start(file, controller, clock, beforeListening));
    }

    /** Starts the event outputs first, so that no connection is accepted before events are recorded. */
    static CompletionStage<ControllerNode> start(
            ControllerConfig file,
            ControllerSystem controller,
            Clock clock,
            Function<ControllerContext, CompletionStage<Void>> beforeListening) {
        List<EventOutput> events = new ArrayList<>();
        Optional<RunningMember> member = member(file, controller);
        AtomicReference<@Nullable FabricFiles> fabric = new AtomicReference<>();
        AtomicReference<@Nullable RunningWebhooks> webhooks = new AtomicReference<>();
        return writing(file, controller, clock, events)
                .thenRun(() -> webhooks.set(webhooks(file, controller, clock, events)))
                .thenCompose(done -> beforeListening.apply(controller.running().context()))
                .thenAccept(done -> {
                    ControllerContext context = controller.running().context();
                    fabric.set(FabricFiles.open(
                            file.dataDir(),
                            context.fabric().hosts(),
                            context.fabric().knownCircuits(),
                            controller.running().grants(),
                            context.model().view().count(EdgeRouters.TYPE) > 0,
                            clock.instant()));
                })
                .thenCompose(done -> bind(file, controller, member, Objects.requireNonNull(webhooks.get())))
                .handle((listeners, failure) -> {
                    if (failure == null) {
                        ControllerContext context = controller.running().context();
                        member.ifPresent(
                                one -> PreferredLeader.watch(controller.system(), context.model(), context.cluster()));
                        MemberCalls calls =
                                member.isPresent() ? member.get() : new StandaloneMemberCalls(file, context);
                        ControllerNode node = new ControllerNode(
                                controller,
                                listeners,
                                events,
                                Objects.requireNonNull(webhooks.get()),
                                file.dataDir(),
                                AgentSocket.open(file.settings().nodeId(), calls),
                                openProcess(file, calls),
                                Objects.requireNonNull(fabric.get()));
                        // Clients and routers that still use it must go to a member. The one that asked for the removal
                        // gets its answer first.
                        controller.removal().thenComposeAsync(reason -> node.stop(), AFTER_LAST_ANSWERS);
                        return CompletableFuture.completedFuture(node);
                    }
                    events.forEach(EventOutput::close);
                    Optional.ofNullable(webhooks.get()).ifPresent(RunningWebhooks::close);
                    Optional.ofNullable(fabric.get()).ifPresent(FabricFiles::close);
                    return controller
                            .stop()
                            .toCompletableFuture()
                            .handle((d, f) -> d)
                            .thenCompose(d -> CompletableFuture.<ControllerNode>failedFuture(failure));
                })
                .thenCompose(stage -> stage);
    }

    /** @param calls answers calls about members */
    static Optional<ProcessSocket> openProcess(ControllerConfig file, MemberCalls calls) {
        return ProcessSocket.open(
                new ProcessInfo(
                        "controller",
                        file.settings().nodeId(),
                        file.settings().version().version()),
                calls);
    }

    private static CompletionStage<Void> writing(
            ControllerConfig file, ControllerSystem controller, Clock clock, List<EventOutput> started) {
        for (EventOutputSettings settings : file.events()) {
            try {
                started.add(output(settings, file, controller.running().context(), clock));
            } catch (IOException e) {
                return CompletableFuture.failedFuture(unwritable(settings, e));
            }
        }
        EntityCountPublisher.start(controller.system(), controller.running().context(), file.events());
        return CompletableFuture.completedFuture(null);
    }

    static NodeException unwritable(EventOutputSettings output, IOException cause) {
        return new NodeException("events." + output.name() + " cannot be written: " + Explanation.of(cause), cause);
    }

    private static EventOutput output(
            EventOutputSettings settings, ControllerConfig file, ControllerContext context, Clock clock)
            throws IOException {
        ControllerCluster cluster = context.cluster();
        return EventOutput.start(
                settings,
                file.settings().nodeId(),
                context.events(),
                clock,
                () -> cluster.leader().map(cluster.self()::equals).orElse(true),
                () -> portalUrl(file).filter(url -> context.model().view().count(SsoProviders.TYPE) > 0));
    }

    private static RunningWebhooks webhooks(
            ControllerConfig file, ControllerSystem controller, Clock clock, List<EventOutput> configured) {
        ControllerContext context = controller.running().context();
        return new RunningWebhooks(
                configured,
                context.model(),
                settings -> {
                    try {
                        return output(settings, file, context, clock);
                    } catch (IOException e) {
                        throw unwritable(settings, e);
                    }
                },
                RunningWebhooks.GUARD,
                controller.system().dispatchers().lookup(DispatcherSelector.blocking()));
    }

    private static Optional<RunningMember> member(ControllerConfig file, ControllerSystem controller) {
        return file.cluster()
                .address()
                .map(address -> new RunningMember(
                        controller.system(),
                        controller.running().context(),
                        controller.running().handover(),
                        controller.door(),
                        new MemberHello(file.settings().nodeId(), address)));
    }

    private static CompletionStage<ControllerListeners> bind(
            ControllerConfig file,
            ControllerSystem controller,
            Optional<RunningMember> member,
            RunningWebhooks webhooks) {
        List<TlsServerProtocol> control =
                new ArrayList<>(List.of(controller.running().control()));
        member.ifPresent(calls -> control.add(calls.protocol()));
        ControllerContext context = controller.running().context();
        ControllerCertificates certificates = new ControllerCertificates(
                file, () -> context.model().view().all(Cas.TYPE), context.clock(), LOG::warn);
        controller
                .system()
                .scheduler()
                .scheduleWithFixedDelay(
                        Duration.ZERO,
                        LOOK_AT_CERTIFICATES_EVERY,
                        certificates::look,
                        controller.system().dispatchers().lookup(DispatcherSelector.blocking()));
        controller
                .running()
                .diagnosis()
                .watchRootKey(() -> CompletableFuture.supplyAsync(
                        () -> RootKeys.beside(file.certificates()).map(Path::toString),
                        controller.system().dispatchers().lookup(DispatcherSelector.blocking())));
        Optional<ControllerMetrics> metrics = metrics(file, controller, certificates);
        webhooks.watch(all -> {
            metrics.ifPresent(measured -> measured.watch(all));
            controller.running().diagnosis().watchWebhooks(all);
        });
        controller
                .running()
                .diagnosis()
                .watchSettings(new MemberSettings(context.cluster(), SettingsDigests.of(file))::problem);
        StoreSnapshots snapshots =
                new StoreSnapshots(file.dataDir(), () -> context.model().view().index(), context.clock());
        DownloadRoutes downloads = ControllerDownloads.of(
                file, controller.system().dispatchers().lookup(DispatcherSelector.blocking()), context.clock());
        Optional<PublicSite> site = file.settings()
                .publicName()
                .map(name -> new PublicSite(name, file.dataDir(), context.cluster(), context.model(), context.clock()));
        CompletionStage<Optional<GatewayNode>> started = site.isEmpty()
                ? CompletableFuture.completedStage(Optional.empty())
                : CompletableFuture.supplyAsync(
                        () -> Optional.of(new GatewayNode(file, context, site.get())),
                        controller.system().dispatchers().lookup(DispatcherSelector.blocking()));
        return started.thenCompose(gateway -> ControllerListeners.bind(
                        controller.system(),
                        file,
                        control,
                        web -> http(
                                file,
                                web,
                                controller,
                                member,
                                metrics,
                                snapshots,
                                downloads,
                                webhooks,
                                site.flatMap(PublicSite::acmeKeys)),
                        web -> site.orElseThrow()
                                .protocols(gateway.orElseThrow().sharing(web, controller.system())),
                        web -> gateway.map(own -> own.forDevices(web)),
                        address -> ConnectionRefusals.at(address, context.events(), context.clock()))
                .handle((listeners, failure) -> {
                    if (failure != null) {
                        return gateway.map(GatewayNode::stop)
                                .orElseGet(() -> CompletableFuture.completedStage(Done.done()))
                                .thenCompose(stopped -> CompletableFuture.<ControllerListeners>failedStage(failure));
                    }
                    gateway.ifPresent(own -> open(site.orElseThrow(), own, file, controller, listeners));
                    return CompletableFuture.completedStage(listeners);
                })
                .thenCompose(stage -> stage));
    }

    private static void open(
            PublicSite site,
            GatewayNode gateway,
            ControllerConfig file,
            ControllerSystem controller,
            ControllerListeners listeners) {
        controller.running().diagnosis().watchPublicName(site::problem);
        site.start(
                listeners.failureAt(file.settings().publicName().orElseThrow().bind()));
        controller.running().diagnosis().watchWebApps(gateway::problem);
        listeners.closeWith(gateway::stop);
        controller.system().getWhenTerminated().whenComplete((done, failure) -> {
            site.close();
            gateway.stop();
        });
    }

    /** Measures nothing if no web server offers it. */
    private static Optional<ControllerMetrics> metrics(
            ControllerConfig file, ControllerSystem controller, ControllerCertificates certificates) {
        if (file.web().stream().noneMatch(web -> web.bindings().contains("metrics"))) {
            return Optional.empty();
        }
        ControllerMetrics metrics = ControllerMetrics.start(
                controller.running().context(),
                controller.running().diagnosis()::counts,
                certificates::remaining,
                certificates::remainingOfSigner);
        controller.system().getWhenTerminated().whenComplete((done, failure) -> metrics.close());
        return Optional.of(metrics);
    }

    public ControllerContext context() {
        return controller.running().context();
    }

    /** Whether the other controllers have removed this one, so that another start is of no use. */
    public static boolean wasRemoved(ControllerConfig file) {
        return NetworkMarker.wasRemoved(file.dataDir());
    }

    /** Whether the network has an administrator. */
    public boolean hasAdministrator() {
        return context().model().view().all(Identities.TYPE).stream().anyMatch(i -> i.admin());
    }

    /** Creates the first administrator. Fails if there is one. */
    public CompletionStage<Void> createAdministrator(String user, String password) {
        ControllerInit.check(user, password, ControllerInit.DEFAULT_NAME);
        return ControllerInit.createAdministrator(context(), user, password, ControllerInit.DEFAULT_NAME);
    }

    /** Lets {@code controller edge init} create the first administrator while this controller runs. */
    public void awaitAdministrator() {
        administrator = new AdministratorRequest(dataDir).await(context());
    }

    /**
     * Completes with the reason when this controller should be stopped and started anew, because its log has failed.
     */
    public CompletionStage<String> newStart() {
        return controller.newStart();
    }

    /** Completes when a part of this controller is stuck. The log has the details. The process should end then. */
    public CompletionStage<?> stuck() {
        return controller.running().stuck();
    }

    /** Completes when the controller has ended, by itself or because it was stopped. */
    public CompletionStage<Done> ended() {
        return controller.system().getWhenTerminated();
    }

    /** Closes the listeners and their connections, then the store. */
    public CompletionStage<Done> stop() {
        try {
            administrator.close();
        } catch (Exception e) {
            LOG.warn("{}", Explanation.of(e));
        }
        events.forEach(EventOutput::controllerStops);
        webhooks.controllerStops();
        agent.close();
        process.ifPresent(ProcessSocket::close);
        return listeners
                .close()
                .thenRunAsync(fabric::close)
                .thenCompose(v -> controller.stop())
                .whenComplete((done, failure) -> {
                    events.forEach(EventOutput::close);
                    webhooks.close();
                });
    }

    /** With {@code OIDC_AUTH}, SDKs log in at the OpenID provider instead of opening legacy API sessions. */
    private static List<String> capabilities(ControllerConfig file) {
        return file.web().stream().anyMatch(web -> web.oidc().isPresent()) ? List.of("OIDC_AUTH") : List.of();
    }

    /** The addresses of each binding on all web servers of this node. The edge API's own address comes first. */
    private static Map<String, List<String>> addresses(ControllerConfig file) {
        String first = file.settings().edgeApi().hostAndPort();
        Map<String, List<String>> addresses = new LinkedHashMap<>();
        for (ControllerConfig.WebServer web : file.web()) {
            for (String binding : web.bindings()) {
                List<String> known = addresses.computeIfAbsent(binding, b -> new ArrayList<>());
                web.bindPoints().stream()
                        .map(ControllerConfig.BindPoint::address)
                        .filter(address -> !known.contains(address))
                        .forEach(address -> known.add(address.equals(first) ? 0 : known.size(), address));
            }
        }
        return addresses;
    }

    private static Map<String, String> newAddresses(ControllerConfig.WebServer web) {
        Map<String, String> moves = new LinkedHashMap<>();
        web.bindPoints().forEach(point -> point.newAddress().ifPresent(next -> moves.put(point.address(), next)));
        return moves;
    }

    private static TlsServerProtocol http(
            ControllerConfig file,
            ControllerConfig.WebServer web,
            ControllerSystem controller,
            Optional<RunningMember> member,
            Optional<ControllerMetrics> metrics,
            StoreSnapshots snapshots,
            DownloadRoutes downloads,
            RunningWebhooks webhooks,
            Optional<AcmeKeys> acmeKeys) {
        ControllerContext c = controller.running().context();
        var settings = file.settings();
        ApiContext api = new ApiContext(
                controller.system(),
                new ApiSettings(
                        settings.version().version(),
                        settings.version().revision(),
                        settings.version().buildDate(),
                        settings.nodeId(),
                        settings.edgeApi().hostAndPort(),
                        addresses(file),
                        capabilities(file),
                        UUID.randomUUID().toString(),
                        new HttpLimits(
                                HttpLimits.DEFAULT.bodyBytes(),
                                web.timeouts().read(),
                                web.timeouts().read().multipliedBy(2),
                                web.timeouts().idle(),
                                web.timeouts().write()),
                        newAddresses(web),
                        settings.publicName()),
                c.model(),
                c.cluster(),
                new SessionCallers(c.sessions()),
                c.events(),
                c.clock());
        ClientContext client = new ClientContext(api, c.sessions(), c.fabric(), NetworkCa.of(settings));
        List<ApiRoutes> others = others(web, metrics.filter(m -> web.bindings().contains("metrics")), api, snapshots);
        others.addAll(
                DiagnosisRoutes.routes(web.bindings(), controller.running().diagnosis(), client));
        others.addAll(HistoryRoutes.routes(web.bindings(), controller.running().history(), client));
        others.addAll(RetirementRoutes.routes(web.bindings(), api, settings));
        others.addAll(ReplacementRoutes.routes(web.bindings(), api, acmeKeys));
        others.addAll(WebhookRoutes.routes(web.bindings(), api, webhooks));
        others.addAll(downloads.routes(web.bindings()));
        if (servesPortal(web)) {
            others.add(PortalRoutes.routes(client, controller.running().diagnosis()::availability));
        }
        if (servesDashboard(web)) {
            others.add(DashboardRoutes.routes(
                    api,
                    c.fabric(),
                    controller.running().diagnosis(),
                    controller.running().use(),
                    controller.running().history(),
                    settings.network().initialLinkLatency()));
        }
        LOG.debug("web server {} serves {}", web.name(), web.bindings());
        var handler = ControllerApi.handler(
                client,
                controller.running().use(),
                settings.nodeId(),
                web.bindings(),
                web.oidc().map(options -> oidc(web, options, c, api)),
                member.map(ClusterMembership.class::cast),
                others);
        return TlsServerProtocol.https(web.identity(), web.tlsVersions(), peer -> {
            metrics.ifPresent(measured -> measured.connected(peer.tls()));
            return handler.apply(peer);
        });
    }

    /** An operator's own page keeps its path. */
    private static boolean servesDashboard(ControllerConfig.WebServer web) {
        return web.bindings().contains("edge-management")
                && web.pages().stream().noneMatch(page -> page.path().equals(DashboardRoutes.PATH));
    }

    /** The portal uses the dashboard's redirect URI. */
    private static boolean servesPortal(ControllerConfig.WebServer web) {
        return servesDashboard(web)
                && web.pages().stream().noneMatch(page -> page.path().equals(PortalRoutes.PATH));
    }

    /** The portal on the public name, or else on the first web server that has it. */
    private static Optional<String> portalUrl(ControllerConfig file) {
        return ControllerConfig.ofPublicName(file.web())
                .filter(ControllerNode::servesPortal)
                .flatMap(web -> file.settings().publicName().map(PublicName::url))
                .or(() -> file.web().stream()
                        .filter(ControllerNode::servesPortal)
                        .flatMap(web -> web.bindPoints().stream())
                        .map(point -> "https://" + point.address())
                        .findFirst())
                .map(origin -> origin + "/" + PortalRoutes.PATH + "/");
    }

    private static List<ApiRoutes> others(
            ControllerConfig.WebServer web,
            Optional<ControllerMetrics> metrics,
            ApiContext api,
            StoreSnapshots snapshots) {
        List<ApiRoutes> others = new ArrayList<>();
        metrics.ifPresent(measured -> others.add(MetricsRoutes.routes(
                () -> measured.scrape(web.metrics().includeTimestamps()),
                web.metrics().scrapeCert())));
        Executor disk = api.system().dispatchers().lookup(DispatcherSelector.blocking());
        others.addAll(SnapshotRoutes.routes(web.bindings(), snapshots::take, disk));
        web.pages()
                .forEach(page -> others.addAll(
                        PageRoutes.routes(page.path(), page.location(), page.indexFile(), page.sharedFolders(), disk)));
        return others;
    }

    private static OidcContext oidc(
            ControllerConfig.WebServer web,
            ControllerConfig.OidcOptions options,
            ControllerContext controller,
            ApiContext api) {
        List<String> addresses = Stream.concat(
                        web.bindPoints().stream().map(ControllerConfig.BindPoint::address),
                        controller
                                .settings()
                                .publicName()
                                .map(name -> name.address().toString())
                                .stream())
                .toList();
        return new OidcContext(
                controller.oidc(),
                new Issuers(addresses, web.identity(), options.allowedHostnames()),
                RedirectRules.of(options.redirectUris(), options.postLogoutUris()),
                api.settings().portalUrl());
    }
}
