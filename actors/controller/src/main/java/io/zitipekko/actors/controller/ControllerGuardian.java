package io.zitipekko.actors.controller;

import io.zitipekko.actors.controller.cleanup.ExpiringModel;
import io.zitipekko.actors.controller.cleanup.GrantClock;
import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.diagnosis.Diagnosis;
import io.zitipekko.actors.controller.directory.ControlAddresses;
import io.zitipekko.actors.controller.directory.NetworkKeys;
import io.zitipekko.actors.controller.directory.OwnEntry;
import io.zitipekko.actors.controller.enrollment.EnrollmentSettings;
import io.zitipekko.actors.controller.enrollment.OpenEnrollments;
import io.zitipekko.actors.controller.event.EventBus;
import io.zitipekko.actors.controller.fabric.Fabric;
import io.zitipekko.actors.controller.fleet.FleetHost;
import io.zitipekko.actors.controller.history.Custody;
import io.zitipekko.actors.controller.history.History;
import io.zitipekko.actors.controller.history.exchange.AuditCopier;
import io.zitipekko.actors.controller.history.exchange.HistoryHandover;
import io.zitipekko.actors.controller.history.query.ClusterHistory;
import io.zitipekko.actors.controller.history.query.RemovalGaps;
import io.zitipekko.actors.controller.history.query.Shares;
import io.zitipekko.actors.controller.history.store.OffMark;
import io.zitipekko.actors.controller.history.store.RecordedHistory;
import io.zitipekko.actors.controller.history.use.ClusterUse;
import io.zitipekko.actors.controller.login.NetworkCa;
import io.zitipekko.actors.controller.login.external.KeyFetch;
import io.zitipekko.actors.controller.oidc.OidcServices;
import io.zitipekko.actors.controller.session.SessionServices;
import io.zitipekko.actors.controller.session.SessionSettings;
import io.zitipekko.actors.controller.settings.ControllerSettings;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.type.Controllers;
import io.zitipekko.actors.token.SigningKeys;
import io.zitipekko.transport.thread.Timers;
import io.zitipekko.transport.tls.listener.TlsServerProtocol;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import scala.concurrent.ExecutionContext;

/**
 * The root actor of a controller node. It waits for the model, then starts the sessions and the
 * fabric. If a part cannot start, {@code started} fails with the reason and this actor stops. The actors of the fabric
 * are its children. They resume after a failure. If one of them ends all the same, the actor system ends.
 * {@link ActorWatchdog} notices one that is stuck.
 */
public final class ControllerGuardian extends AbstractBehavior<ControllerGuardian.Command> {
    private static final Duration LOOK_FOR_LEADER_EVERY = Duration.ofSeconds(1);

    /** Messages to the guardian. */
    public sealed interface Command {}

    private record ModelReady(OpenModel open) implements Command {}

    private record ModelFailed(Throwable failure) implements Command {}

    /**
     * A running controller.
     *
     * @param context for the controller's APIs
     * @param diagnosis explains failed dials for the APIs
     * @param grants its time should be kept over a restart
     * @param history asks all controllers for their records
     * @param handover saves the records of a controller before its removal
     * @param control handles control connections; the owner of the ports must bind it
     * @param leaderWork run it once, when the events have their outputs. Otherwise nobody hears of what has expired during a restart
     * @param stuck completes with the name of a part that takes no messages any more; only the end of the process stops it
     */
    public record Running(
            ControllerContext context,
            Diagnosis diagnosis,
            GrantClock grants,
            ClusterHistory history,
            ClusterUse use,
            HistoryHandover handover,
            TlsServerProtocol control,
            Runnable leaderWork,
            CompletionStage<String> stuck) {}

    /**
     * A model that is ready for use.
     *
     * @param cluster the controllers that keep it
     * @param election the longest that an ordinary election of theirs takes
     */
    public record OpenModel(Model model, ControllerCluster cluster, Duration election) {}

    private final ActorSystem<?> system;
    private final ControllerSettings settings;
    private final SigningKeys signingKeys;
    private final Clock clock;
    private final CompletableFuture<Running> started;

    /**
     * @param startModel opens the model; completes when the model is ready
     * @param signingKeys keys that sign and verify tokens
     * @param started completes when all parts run, or fails with the reason
     */
    public static Behavior<Command> create(
            ControllerSettings settings,
            Function<ActorSystem<?>, CompletionStage<OpenModel>> startModel,
            SigningKeys signingKeys,
            Clock clock,
            CompletableFuture<Running> started) {
        return Behaviors.setup(context -> {
            ControllerGuardian guardian = new ControllerGuardian(context, settings, signingKeys, clock, started);
            context.pipeToSelf(
                    startModel.apply(context.getSystem()),
                    (open, failure) -> failure == null ? new ModelReady(open) : new ModelFailed(failure));
            return guardian;
        });
    }

    private ControllerGuardian(
            ActorContext<Command> context,
            ControllerSettings settings,
            SigningKeys signingKeys,
            Clock clock,
            CompletableFuture<Running> started) {
        super(context);
        this.system = context.getSystem();
        this.settings = settings;
        this.signingKeys = signingKeys;
        this.clock = clock;
        this.started = started;
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(ModelReady.class, this::start)
                .onMessage(ModelFailed.class, failed -> {
                    started.completeExceptionally(failed.failure());
                    return Behaviors.stopped();
                })
                .onSignal(Terminated.class, this::onPartEnded)
                .build();
    }

    private Behavior<Command> start(ModelReady ready) {
        try {
            ControllerCluster cluster = ready.open().cluster();
            GrantClock grants = new GrantClock(clock, System::nanoTime);
            Model model = new ExpiringModel(gated(ready.open()), grants);
            EventBus events = new EventBus();
            model.subscribe(
                    new ModelAudit(events, clock, cluster, settings.version().version()));
            History history = history(events, model);
            NetworkKeys keys = new NetworkKeys(signingKeys, model);
            SessionSettings sessionSettings = sessionSettings(keys, model);
            SessionServices sessions = SessionServices.start(system, model, cluster, sessionSettings, events, clock);
            Runnable leaderWork =
                    () -> LeaderWork.start(system, model, cluster, sessions, sessionSettings.longestToken(), clock);
            OidcServices oidc = OidcServices.of(
                    model,
                    sessionSettings,
                    settings.tokens(),
                    sessions,
                    keys::certificates,
                    events,
                    clock,
                    Timers.of(system));
            OpenEnrollments enrollments = new OpenEnrollments(
                    settings.nodeId(),
                    model,
                    sessions.enrollmentTokens(),
                    system.dispatchers().lookup(DispatcherSelector.fromConfig("ziti.certificate-signing")),
                    clock);
            enrollments.signAnew();
            signingKeys.onChange(enrollments::signAnew);
            model.subscribe(commit -> {
                if (commit.changeSet().changes().stream()
                        .anyMatch(change -> change instanceof Change.Delete && change.type() == Controllers.TYPE)) {
                    // The tokens of a removed controller lead nowhere.
                    enrollments.signAnew();
                }
            });
            Fabric fabric = Fabric.spawn(
                    getContext(), settings, model, cluster, sessions, signingKeys, events, clock, System::nanoTime);
            getContext().spawn(OwnEntry.create(settings, model, cluster, signingKeys, clock), "own-entry");
            TlsServerProtocol control = fabric.acceptor().protocol(system);
            settings.fleet()
                    .ifPresent(fleet -> getContext()
                            .spawn(FleetHost.create(fleet, settings, model, cluster, fabric.actorCluster()), "fleet"));
            Diagnosis diagnosis = new Diagnosis(
                    settings,
                    model,
                    cluster,
                    fabric,
                    sessions.identities(),
                    sessions.externalTokens(),
                    events,
                    Timers.of(system),
                    clock);
            diagnosis.watchHistory(history);
            if (history instanceof RecordedHistory recorded) {
                recorded.watch(
                        () -> fabric.directory().knownCircuits().changes().keySet());
            }
            Shares shares = new Shares(history, cluster, ClusterHistory.TIMEOUT, system.executionContext());
            Optional<Custody> custody = history instanceof Custody own ? Optional.of(own) : Optional.empty();
            custody.ifPresent(
                    own -> getContext().spawn(AuditCopier.create(own, shares, model, cluster, clock), "audit-copier"));
            RemovalGaps removed = new RemovalGaps(model::view, cluster, settings.history(), clock);
            Running running = new Running(
                    new ControllerContext(
                            settings, model, cluster, fabric.directory(), sessions, oidc, events, history, clock),
                    diagnosis,
                    grants,
                    new ClusterHistory(shares, cluster, removed, fabric.directory()::circuits),
                    new ClusterUse(history, cluster, removed::ends, clock, system.executionContext()),
                    new HistoryHandover(custody, shares, model, cluster, clock),
                    control,
                    leaderWork,
                    watchParts(sessions.identities().supervisor()));
            fabric.ready().thenRun(() -> started.complete(running));
            return this;
        } catch (RuntimeException e) {
            started.completeExceptionally(e);
            return Behaviors.stopped();
        }
    }

    /** Completes with the name of a part that is stuck. */
    private CompletionStage<String> watchParts(ActorRef<?> identities) {
        List<ActorRef<?>> parts = new ArrayList<>(getContext().getChildren());
        parts.add(identities);
        parts.forEach(getContext()::watch);
        ActorWatchdog watch = new ActorWatchdog(parts);
        // In the scheduler's own thread, because stuck actors may hold all others.
        system.scheduler()
                .scheduleWithFixedDelay(
                        ActorWatchdog.INTERVAL,
                        ActorWatchdog.INTERVAL,
                        watch::check,
                        ExecutionContext.fromExecutor(Runnable::run));
        return watch.stuck();
    }

    /**
     * A part has ended because of a fault that it could not survive. Without it the controller would run and not serve,
     * so the whole system ends. The process then ends, too, and can be started again.
     */
    private Behavior<Command> onPartEnded(Terminated part) {
        Throwable cause = part instanceof ChildFailed failed ? failed.getCause() : null;
        getContext()
                .getLog()
                .error(
                        "controller is stopping: actor '{}' terminated",
                        part.getRef().path().name(),
                        cause);
        return Behaviors.stopped();
    }

    private History history(EventBus events, Model model) {
        if (!settings.history().isOn()) {
            system.dispatchers()
                    .lookup(DispatcherSelector.blocking())
                    .execute(new OffMark(settings.history().folder())::set);
            return History.OFF;
        }
        RecordedHistory history = RecordedHistory.start(settings.history(), events, model::view, clock);
        CoordinatedShutdown.get(system)
                .addTask(
                        CoordinatedShutdown.PhaseBeforeActorSystemTerminate(),
                        "close-history",
                        () -> history.close().thenApply(_ -> Done.getInstance()));
        return history;
    }

    /** A lone controller always leads, so its model needs no gate. */
    private Model gated(OpenModel open) {
        if (open.cluster().members().stream()
                .allMatch(member -> member.address().isEmpty())) {
            return open.model();
        }
        LeaderGate gate = new LeaderGate(open.model(), open.cluster(), open.election(), System::nanoTime);
        system.scheduler()
                .scheduleWithFixedDelay(
                        LOOK_FOR_LEADER_EVERY, LOOK_FOR_LEADER_EVERY, gate::look, system.executionContext());
        return gate;
    }

    private SessionSettings sessionSettings(NetworkKeys keys, Model model) {
        return new SessionSettings(
                settings.apiSessionTimeout(),
                settings.edgeApi().hostAndPort(),
                signingKeys,
                signingKeys::served,
                keys,
                NetworkCa.of(settings),
                new EnrollmentSettings(
                        settings.enrollment().identity(),
                        settings.enrollment().router(),
                        new ControlAddresses(settings.control().advertise().toString(), model),
                        settings.ownRouters()),
                settings.totpIssuer(),
                KeyFetch.by(settings.keyFetch()),
                settings.tokens().longest());
    }
}
