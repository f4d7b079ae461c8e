package io.zitipekko.actors.tunneler;

import io.zitipekko.actors.tunneler.allow.AllowedTargets;
import io.zitipekko.actors.tunneler.health.ServerProbes;
import io.zitipekko.actors.tunneler.host.HostSettings;
import io.zitipekko.actors.tunneler.host.ServerDialer;
import io.zitipekko.actors.tunneler.host.TunnelHosting;
import io.zitipekko.actors.tunneler.overlay.Catalog;
import io.zitipekko.actors.tunneler.overlay.ServedIdentity;
import io.zitipekko.actors.tunneler.port.ServicePorts;
import io.zitipekko.actors.tunneler.ssh.SshLogins;
import io.zitipekko.transport.tls.SystemRoots;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Reads the catalogs that have changed and puts them into force: it closes the circuits whose right is lost, replaces the
 * table of services, and tells its children, which host and open ports. It and its children restart with backoff, and
 * then compare everything again. Circuits and terminators stay meanwhile.
 */
final class EngineActor extends AbstractBehavior<EngineActor.Command> {
    /** The messages of this actor. */
    sealed interface Command {}

    enum Signal implements Command {
        /** A catalog may have changed, and further changes may follow. */
        CHANGED,
        COMPARE
    }

    /** The networks have told what may be requested, or their time is over. */
    private record Asked() implements Command {}

    record NamesMoved(CompletableFuture<Done> inForce) implements Command {}

    record ForwardsChanged(CompletableFuture<Done> settled) implements Command {}

    private static final SupervisorStrategy RESTART =
            SupervisorStrategy.restartWithBackoff(Duration.ofMillis(200), Duration.ofSeconds(10), 0.1);

    /** A change of many entities arrives in many parts. */
    private static final Duration SETTLING = Duration.ofMillis(50);

    private static final Duration SETTLING_TIMEOUT = Duration.ofMillis(500);
    private static final int SHARE_OF_PAUSES = 10;
    private static final Duration WHILE_NAMES_WAIT = Duration.ofSeconds(1);

    private final TimerScheduler<Command> timers;
    private final EngineState state;
    private final Optional<ActorRef<TunnelHosting.Command>> hosting;
    private final Optional<ActorRef<ServicePorts.Command>> ports;
    private Map<EngineState.Entry, ServedIdentity> known = Map.of();
    private long changesOfNetworks;
    private boolean asking;

    /** The end of the pause after the last comparison, by {@link System#nanoTime}. */
    private long restsUntil = System.nanoTime();

    private EngineActor(ActorContext<Command> context, TimerScheduler<Command> timers, EngineState state) {
        super(context);
        this.timers = timers;
        this.state = state;
        this.hosting = state.settings
                .hosting()
                .map(settings -> context.spawn(
                        Behaviors.supervise(hosting(context, state, settings)).onFailure(RESTART), "hosting"));
        this.ports = state.settings
                .ports()
                .map(settings -> context.spawn(
                        Behaviors.supervise(ServicePorts.create(
                                        settings,
                                        state.settings.intercepts(),
                                        state.settings.allowed(),
                                        state.dials,
                                        state.ports))
                                .onFailure(RESTART),
                        "ports"));
        context.getSelf().tell(Signal.COMPARE);
    }

    static Behavior<Command> create(EngineState state) {
        Behavior<Command> engine =
                Behaviors.setup(context -> Behaviors.withTimers(timers -> new EngineActor(context, timers, state)));
        return Behaviors.supervise(engine).onFailure(RESTART);
    }

    private static Behavior<TunnelHosting.Command> hosting(
            ActorContext<?> context, EngineState state, HostSettings settings) {
        ActorSystem<?> system = context.getSystem();
        Optional<SshLogins> ssh = settings.ssh().map(server -> SshLogins.start(context, server, state::identities));
        AllowedTargets targets = state.targets(system);
        ServerProbes probes = new ServerProbes(
                targets, system.dispatchers().lookup(DispatcherSelector.blocking()), SystemRoots::trust);
        return TunnelHosting.create(new TunnelHosting.Parts(
                state::identities,
                settings,
                state.settings.allowed(),
                state.terminators,
                new ServerDialer(system, settings, targets, state.specialPorts, state.circuits, state.counts, ssh),
                probes::look,
                state.counts.incoming(),
                state.settings.clock()));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessageEquals(Signal.CHANGED, this::onChanged)
                .onMessageEquals(Signal.COMPARE, this::onCompare)
                .onMessage(Asked.class, _ -> onAsked())
                .onMessage(NamesMoved.class, this::onNamesMoved)
                .onMessage(ForwardsChanged.class, this::onForwardsChanged)
                .build();
    }

    private Behavior<Command> onForwardsChanged(ForwardsChanged changed) {
        ports.ifPresentOrElse(
                actor -> actor.tell(new ServicePorts.Settle(changed.settled())),
                () -> changed.settled().completeExceptionally(new IllegalStateException("this tunneler has no ports")));
        return this;
    }

    private Behavior<Command> onNamesMoved(NamesMoved moved) {
        Behavior<Command> next = onCompare();
        moved.inForce().complete(Done.done());
        return next;
    }

    private Behavior<Command> onChanged() {
        if (!timers.isTimerActive(Signal.COMPARE)) {
            timers.startSingleTimer(
                    Signal.COMPARE, Duration.ofNanos(Math.max(SETTLING.toNanos(), restsUntil - System.nanoTime())));
        }
        return this;
    }

    /** It does not ask again at once, or a network that changes all the time would keep the others from their new names. */
    private Behavior<Command> onAsked() {
        asking = false;
        return compare(false);
    }

    private Behavior<Command> onCompare() {
        return compare(!asking);
    }

    /** No network announces what may be requested. So it is asked after a login, and with several also when one has new services. */
    private boolean hasNews(Map<EngineState.Entry, ServedIdentity> now) {
        return now.entrySet().stream().anyMatch(each -> {
            ServedIdentity before = known.get(each.getKey());
            Catalog catalog = each.getValue().catalog();
            return catalog.problem().isEmpty()
                    && (before == null
                            || before.catalog().problem().isPresent()
                            || (state.networks.areSeveral()
                                    && !before.catalog().services().equals(catalog.services())));
        });
    }

    private void ask(List<ServedIdentity> identities) {
        CompletableFuture<Void> answers = RequestableNames.refresh(state, identities);
        asking = !answers.isDone();
        if (asking) {
            getContext().pipeToSelf(answers, (_, _) -> new Asked());
        }
    }

    private Behavior<Command> compare(boolean mayAsk) {
        long start = System.nanoTime();
        Map<EngineState.Entry, ServedIdentity> now = new LinkedHashMap<>();
        state.entries.forEach((key, entry) -> {
            ServedIdentity before = known.get(entry);
            boolean changed = entry.changed.getAndSet(false);
            now.put(
                    entry,
                    before == null || changed
                            ? new ServedIdentity(key, entry.overlay, entry.overlay.catalog())
                            : before);
        });
        List<ServedIdentity> identities = List.copyOf(now.values());
        if (mayAsk && (state.settings.intercepts() || state.settings.ports().isPresent()) && hasNews(now)) {
            ask(identities);
        }
        state.networks.setQueryingOffers(asking);
        known = now;
        // First, so that no dial of a new service finds its right missing.
        state.circuits.follow(identities);
        long changes = state.networks.version();
        if (!identities.equals(state.identities())
                || changes != changesOfNetworks
                || state.dials.table().owners().isProvisional()) {
            changesOfNetworks = changes;
            state.dials.follow(
                    state.dials.table().next(identities, state.settings.intercepts(), state.settings.allowed()));
            hosting.ifPresent(actor -> actor.tell(TunnelHosting.Compare.INSTANCE));
            ports.ifPresent(actor -> actor.tell(ServicePorts.Compare.INSTANCE));
        }
        if (state.dials.table().owners().isProvisional()) {
            timers.startSingleTimer("names", Signal.COMPARE, WHILE_NAMES_WAIT);
        }
        if (!asking || !state.networks.areSeveral()) {
            now.keySet()
                    .forEach(entry -> hosting.ifPresentOrElse(
                            actor -> actor.tell(new TunnelHosting.Confirm(entry.served)),
                            () -> entry.served.complete(Done.done())));
        }
        // An engine with very many services must not compare all the time. But a lost right must count soon.
        long end = System.nanoTime();
        restsUntil = end + Math.min(SETTLING_TIMEOUT.toNanos(), SHARE_OF_PAUSES * (end - start));
        return this;
    }
}
