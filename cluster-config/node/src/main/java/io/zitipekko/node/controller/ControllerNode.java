package io.zitipekko.node.controller;

import io.zitipekko.actors.controller.ControllerContext;
import io.zitipekko.actors.controller.cluster.MemberProblems;
import io.zitipekko.actors.controller.cluster.MemberSettings;
import io.zitipekko.actors.controller.diagnosis.Diagnosis;
import io.zitipekko.actors.controller.event.access.ConnectionRefusals;
import io.zitipekko.actors.controller.event.fabric.OutageEvent;
import io.zitipekko.actors.controller.outage.OutageWatch;
import io.zitipekko.actors.controller.raft.folder.NetworkMarker;
import io.zitipekko.actors.model.type.Cas;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Restores;
import io.zitipekko.api.metrics.ControllerMetrics;
import io.zitipekko.bodies.BackupsBody;
import io.zitipekko.config.ControllerConfig;
import io.zitipekko.config.SettingsDigests;
import io.zitipekko.gateway.publicname.PublicSite;
import io.zitipekko.node.agent.AgentSocket;
import io.zitipekko.node.agent.ProcessInfo;
import io.zitipekko.node.cluster.MemberCalls;
import io.zitipekko.node.cluster.MemberHello;
import io.zitipekko.node.cluster.PreferredLeader;
import io.zitipekko.node.cluster.RunningMember;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.overload.NodeLoad;
import io.zitipekko.transport.text.ProgramName;
import io.zitipekko.transport.thread.Timers;
import io.zitipekko.transport.tls.engine.NativeTls;
import io.zitipekko.transport.tls.listener.TlsServerProtocol;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.Props;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running controller: model, sessions and fabric, with the listeners for routers and HTTP clients. */
public final class ControllerNode {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerNode.class);

    /** Short, because a machine without a battery may get the right time only after the start. */
    private static final Duration LOOK_AT_CERTIFICATES_EVERY = Duration.ofMinutes(1);

    private static final Duration LAST_ANSWERS = Duration.ofSeconds(1);

    private final ControllerConfig file;
    private final ControllerSystem controller;
    private final NodeParts parts = new NodeParts();
    private final ControllerEvents events = new ControllerEvents();
    private final Optional<RunningMember> member;

    private ControllerNode(ControllerConfig file, ControllerSystem controller) {
        this.file = file;
        this.controller = controller;
        this.member = file.cluster()
                .address()
                .map(address -> new RunningMember(
                        controller.system(),
                        controller.running().context(),
                        controller.running().handover(),
                        controller.door(),
                        new MemberHello(file.settings().nodeId(), address)));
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
                : start(file, clock, _ -> CompletableFuture.completedFuture(null));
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
        ControllerNode node = new ControllerNode(file, controller);
        // The controller's own stop still has events to write.
        node.parts.onStop(node.events::close);
        node.parts.onStopAsync(controller::stop);
        return node.parts.stoppedIfFailing(CompletableFuture.completedFuture(node)
                .thenRun(() -> node.events.start(file, controller, clock))
                .thenRun(controller.running().leaderWork())
                .thenCompose(_ -> new ProviderUpgrades(node.context().model(), clock, node.timers()).run())
                .thenCompose(_ -> beforeListening.apply(node.context()))
                .thenRun(() -> node.openFabricFiles(clock))
                .thenCompose(_ -> node.listen())
                .thenApply(_ -> node.answerCommands()));
    }

    private void openFabricFiles(Clock clock) {
        FabricFiles files = FabricFiles.open(
                file.dataDir(),
                context().fabric().hosts(),
                context().fabric().knownCircuits(),
                controller.running().grants(),
                context().model().view().count(EdgeRouters.TYPE) > 0,
                clock.instant());
        files.keepWriting(timers());
        parts.onStop(files::close);
    }

    private CompletionStage<Void> listen() {
        ControllerContext context = context();
        Optional<PublicSite> site = file.settings()
                .publicName()
                .map(name -> new PublicSite(name, file.dataDir(), context.cluster(), context.model(), context.clock()));
        WebServers servers = new WebServers(
                file,
                controller,
                member,
                watchHealth(),
                new StoreSnapshots(file.dataDir(), () -> context.model().view().index(), context.clock()),
                ControllerDownloads.of(file, controller.blocking(), context.clock()),
                events.webhooks(),
                site.flatMap(PublicSite::acmeKeys));
        List<TlsServerProtocol> control =
                new ArrayList<>(List.of(controller.running().control()));
        member.ifPresent(calls -> control.add(calls.protocol()));
        return CompletableFuture.supplyAsync(() -> site.map(this::startGateway), controller.blocking())
                .thenCompose(gateway -> ControllerListeners.bind(
                                controller.system(),
                                file,
                                parts,
                                control,
                                servers::protocol,
                                web -> site.orElseThrow()
                                        .protocols(gateway.orElseThrow().sharing(web, controller.system())),
                                web -> gateway.map(own -> own.forDevices(web)),
                                address -> ConnectionRefusals.at(address, context.events(), context.clock()))
                        .thenAccept(failures -> site.ifPresent(own -> open(own, failures))));
    }

    private GatewayNode startGateway(PublicSite site) {
        GatewayNode gateway = new GatewayNode(file, context(), site);
        parts.onStopAsync(gateway::stop);
        controller.running().diagnosis().watchWebApps(gateway::problem);
        return gateway;
    }

    /** @param failures why addresses could not be bound */
    private void open(PublicSite site, Map<HostPort, String> failures) {
        controller.running().diagnosis().watchPublicName(site::problem);
        site.start(Optional.ofNullable(
                failures.get(file.settings().publicName().orElseThrow().bind())));
        parts.onStop(site::close);
    }

    /** Gives the diagnosis its sources. Returns the metrics, if a web server offers them. */
    private Optional<ControllerMetrics> watchHealth() {
        ControllerContext context = context();
        Diagnosis diagnosis = controller.running().diagnosis();
        ControllerCertificates certificates = new ControllerCertificates(
                file, () -> context.model().view().all(Cas.TYPE), context.clock(), LOG::warn);
        controller
                .system()
                .scheduler()
                .scheduleWithFixedDelay(
                        Duration.ZERO, LOOK_AT_CERTIFICATES_EVERY, certificates::look, controller.blocking());
        controller
                .system()
                .scheduler()
                .scheduleWithFixedDelay(
                        Duration.ZERO,
                        MemberProblems.INTERVAL,
                        diagnosis.members()::look,
                        controller.system().executionContext());
        diagnosis.watchRootKey(() -> CompletableFuture.supplyAsync(
                () -> RootKeys.beside(file.certificates()).map(Path::toString), controller.blocking()));
        controller
                .system()
                .systemActorOf(
                        OutageWatch.create(new OutageWatch.Parts(
                                context.model(),
                                diagnosis::condition,
                                context.cluster()::leads,
                                () -> events.webhooks().subscribes(OutageEvent.NAMESPACE)
                                        || context.events().isAwaited(OutageEvent.NAMESPACE),
                                context.clock())),
                        "ziti-outages",
                        Props.empty());
        diagnosis.noteConfigMistakes(file.mistakes());
        diagnosis.watchSettings(new MemberSettings(context.cluster(), SettingsDigests.of(file))::problem);
        Optional<ControllerMetrics> metrics =
                file.web().stream().anyMatch(web -> web.bindings().contains("metrics"))
                        ? Optional.of(ControllerMetrics.start(
                                context, diagnosis::counts, certificates::remaining, certificates::remainingOfSigner))
                        : Optional.empty();
        metrics.ifPresent(measured -> parts.onStop(measured::close));
        diagnosis.watchOverload(load().overload());
        metrics.ifPresent(measured -> measured.watch(load().overload()));
        events.webhooks().watch(all -> {
            metrics.ifPresent(measured -> measured.watch(all));
            diagnosis.watchWebhooks(all);
        });
        return metrics;
    }

    /** Opens the socket for our {@code agent} commands and for OpenZiti's. */
    private ControllerNode answerCommands() {
        member.ifPresent(_ -> PreferredLeader.watch(
                controller.system(), context().model(), context().cluster()));
        MemberCalls calls = member.isPresent() ? member.get() : new StandaloneMemberCalls(file, context());
        parts.onStop(openAgent(file, calls)::close);
        parts.onStop(events::controllerStops);
        if (Restores.awaitConfirmation(context().model().view())) {
            LOG.warn(
                    "this network was restored from a backup, and serves only administrators: run '{} ops confirm-restore', or open the dashboard",
                    ProgramName.typed());
        }
        // Clients and routers that still use it must go to a member. The one that asked for the removal gets its answer
        // first.
        controller.removal().thenRun(() -> timers().once(LAST_ANSWERS, this::stop));
        controller.system().getWhenTerminated().whenComplete((_, _) -> stop());
        return this;
    }

    /** @param calls answers calls about members */
    static AgentSocket openAgent(ControllerConfig file, MemberCalls calls) {
        return AgentSocket.open(
                new ProcessInfo(
                        ProcessInfo.CONTROLLER,
                        file.settings().nodeId(),
                        file.settings().version().version()),
                calls);
    }

    /** Shows the state of scheduled backups in {@code status}. */
    public void watchBackups(Supplier<BackupsBody> state) {
        controller.running().diagnosis().watchBackups(state);
    }

    public ControllerContext context() {
        return controller.running().context();
    }

    public NodeLoad load() {
        return NodeLoad.get(controller.system());
    }

    /** Whether it has served with the data that it has now, so that no other controller needs to call it before its next start. */
    public static boolean hasServed(ControllerConfig file) {
        return ControllerSystem.holdsLog(file) && CircuitsFile.exists(file.dataDir());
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

    /** Timers that end with this controller. */
    public Timers timers() {
        return Timers.of(controller.system());
    }

    /** Lets {@code controller edge init} create the first administrator while this controller runs. */
    public void awaitAdministrator() {
        parts.onStop(new AdministratorRequest(file.dataDir()).await(context()));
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
        return parts.stop();
    }
}
