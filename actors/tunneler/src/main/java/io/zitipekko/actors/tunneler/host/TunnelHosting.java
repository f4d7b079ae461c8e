package io.zitipekko.actors.tunneler.host;

import io.zitipekko.actors.tunneler.allow.AllowList;
import io.zitipekko.actors.tunneler.config.HealthCheck;
import io.zitipekko.actors.tunneler.health.TerminatorHealth;
import io.zitipekko.actors.tunneler.host.HostedTerminators.Hosted;
import io.zitipekko.actors.tunneler.host.WantedTerminators.Place;
import io.zitipekko.actors.tunneler.host.WantedTerminators.Wanted;
import io.zitipekko.actors.tunneler.overlay.Binding;
import io.zitipekko.actors.tunneler.overlay.Rank;
import io.zitipekko.actors.tunneler.overlay.ServedIdentity;
import io.zitipekko.actors.tunneler.overlay.Terminator;
import io.zitipekko.actors.tunneler.status.ChangeLog;
import io.zitipekko.actors.tunneler.status.LastDials;
import io.zitipekko.bodies.destination.ExceptedTargets;
import io.zitipekko.transport.dial.TcpDialer;
import io.zitipekko.transport.retry.LogOnce;
import java.net.InetAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps an engine's terminators as the identities' services want them, and ranks them by their health checks. The engine
 * starts one and restarts it after a failure: the terminators stay in their table, and their checks restart.
 */
public final class TunnelHosting extends AbstractBehavior<TunnelHosting.Command> {
    private static final Logger LOG = LoggerFactory.getLogger(TunnelHosting.class);

    private static final Duration LOOK_UP_EVERY = Duration.ofSeconds(15);
    /** Many lookups end at nearly the same time. */
    private static final Duration AFTER_LOOKUP = Duration.ofMillis(20);

    /** The messages of this actor. */
    public sealed interface Command {}

    /** The identities or their services have changed. */
    public enum Compare implements Command {
        INSTANCE
    }

    /** Completes its future when all earlier changes are in the table of terminators. */
    public record Confirm(CompletableFuture<Done> compared) implements Command {}

    private record Found(String name, List<InetAddress> addresses) implements Command {}

    private enum Signal implements Command {
        LOOK_UP_AGAIN,
        ADDRESSES_CHANGED
    }

    /** @param round the checks that found this; the results of earlier ones no longer count */
    private record Ranked(Place place, Object round, Rank rank) implements Command {}

    private record Health(Place place, Object round, Optional<String> failure) implements Command {}

    private record Passing(Place place, Object round, boolean passing) implements Command {}

    private record Warned(Place place, Object round, Optional<String> warning) implements Command {}

    private record Checked(Place place, Object round, boolean passed) implements Command {}

    /**
     * @param identities gives the same list until something changes
     * @param probes looks at a server once, see {@link io.zitipekko.actors.tunneler.health.ServerProbes#look}
     */
    public record Parts(
            Supplier<List<ServedIdentity>> identities,
            HostSettings settings,
            AllowList allowed,
            HostedTerminators table,
            ServerDialer servers,
            Function<HealthCheck, CompletionStage<Optional<String>>> probes,
            LastDials dials,
            Clock clock) {}

    private record Checks(Object round, ActorRef<TerminatorHealth.Command> actor) {}

    private final TimerScheduler<Command> timers;
    private final Parts parts;
    private final ServerNames names;
    private final Map<Place, Hosted> hosted;
    private final Map<Place, Checks> checks = new HashMap<>();
    private final LogOnce unusable = new LogOnce();
    private @Nullable List<ServedIdentity> compared;
    private WantedTerminators wanted = WantedTerminators.NONE;

    private TunnelHosting(ActorContext<Command> context, TimerScheduler<Command> timers, Parts parts) {
        super(context);
        this.timers = timers;
        this.names = new ServerNames(name -> context.pipeToSelf(
                TcpDialer.get(context.getSystem()).addresses(name),
                (addresses, failure) -> new Found(name, failure == null ? addresses : List.of())));
        timers.startTimerWithFixedDelay(Signal.LOOK_UP_AGAIN, LOOK_UP_EVERY);
        this.parts = parts;
        this.hosted = parts.table().all;
        hosted.forEach((place, known) -> check(place, known.now()));
        context.getSelf().tell(Compare.INSTANCE);
    }

    public static Behavior<Command> create(Parts parts) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> new TunnelHosting(context, timers, parts)));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessageEquals(Compare.INSTANCE, this::onCompare)
                .onMessage(Confirm.class, this::onConfirm)
                .onMessage(Found.class, this::onFound)
                .onMessageEquals(Signal.LOOK_UP_AGAIN, this::onLookUpAgain)
                .onMessageEquals(
                        Signal.ADDRESSES_CHANGED,
                        () -> compare(parts.identities().get()))
                .onMessage(Ranked.class, this::onRanked)
                .onMessage(Health.class, this::onHealth)
                .onMessage(Passing.class, this::onPassing)
                .onMessage(Warned.class, this::onWarned)
                .onMessage(Checked.class, this::onChecked)
                .build();
    }

    @SuppressWarnings("ReferenceEquality") // To compare the lists would take as long as the work that it saves.
    private Behavior<Command> onCompare() {
        List<ServedIdentity> identities = parts.identities().get();
        return identities == compared ? this : compare(identities);
    }

    private Behavior<Command> onConfirm(Confirm confirm) {
        confirm.compared().complete(Done.done());
        return this;
    }

    private Behavior<Command> onFound(Found found) {
        if (names.found(found.name(), found.addresses()) && !timers.isTimerActive(Signal.ADDRESSES_CHANGED)) {
            timers.startSingleTimer(Signal.ADDRESSES_CHANGED, AFTER_LOOKUP);
        }
        return this;
    }

    private Behavior<Command> onLookUpAgain() {
        names.refresh();
        return this;
    }

    private Behavior<Command> compare(List<ServedIdentity> identities) {
        compared = identities;
        wanted = wanted.next(identities, parts.settings(), parts.allowed(), names);
        names.forgetUnused();
        try (ChangeLog log = new ChangeLog(LOG)) {
            wanted.terminators().forEach((place, terminator) -> host(place, terminator, log));
            List.copyOf(hosted.keySet()).stream()
                    .filter(place -> !wanted.terminators().containsKey(place))
                    .forEach(place -> end(place, log));
            unusable.logNew(log::warn, wanted.unusable());
        }
        parts.table().unhosted = wanted.unhosted();
        return this;
    }

    private void host(Place place, Wanted wanted, ChangeLog log) {
        Hosted known = hosted.get(place);
        if (known != null
                && known.now().binding().instance().equals(wanted.binding().instance())) {
            change(place, known, wanted, log);
            return;
        }
        // Controllers do not change the instance of a terminator.
        end(place, log);
        AtomicReference<Wanted> config = new AtomicReference<>(wanted);
        ServerDialer servers = parts.servers();
        log.info().service(place.service()).log("hosting {}", wanted.binding());
        Terminator terminator = place.identity()
                .host(
                        wanted.binding(),
                        dial -> servers.serve(place.identity(), () -> Objects.requireNonNull(config.get()), dial));
        hosted.put(place, new Hosted(terminator, config, wanted.binding().rank(), Optional.empty()));
        check(place, wanted);
    }

    private void change(Place place, Hosted known, Wanted wanted, ChangeLog log) {
        Wanted before = known.now();
        if (before.equals(wanted)) {
            return;
        }
        known.wanted().set(wanted);
        ExceptedTargets excepted = wanted.config().target().excepted();
        if (!excepted.equals(before.config().target().excepted())) {
            parts.servers().closeExcepted(place.identity(), place.service(), excepted);
        }
        if (before.binding().rank().equals(wanted.binding().rank())
                && before.config().checks().equals(wanted.config().checks())) {
            rank(place, known, known.rank(), known.failedCheck());
        } else {
            check(place, wanted);
            rank(place, known, wanted.binding().rank(), Optional.empty());
        }
        log.info().service(place.service()).log("hosting {}", wanted.binding());
    }

    private void rank(Place place, Hosted known, Rank rank, Optional<String> failedCheck) {
        hosted.put(place, new Hosted(known.terminator(), known.wanted(), rank, failedCheck));
        known.terminator().update(known.now().binding().withRank(rank));
    }

    /** Its connections stay open while the identity may host the service. */
    private void end(Place place, ChangeLog log) {
        Hosted known = hosted.remove(place);
        if (known == null) {
            return;
        }
        stopChecks(place);
        known.terminator().close();
        Binding binding = known.now().binding();
        log.info()
                .service(place.service())
                .serviceName(binding.service().name())
                .log("no longer hosting {}", binding);
    }

    private void stopChecks(Place place) {
        Checks running = checks.remove(place);
        parts.table().passing.remove(place);
        parts.table().warnings.remove(place);
        if (running != null) {
            getContext().stop(running.actor());
        }
    }

    /** Restarts the terminator's checks. */
    private void check(Place place, Wanted terminator) {
        stopChecks(place);
        if (terminator.config().checks().isEmpty()) {
            return;
        }
        Object round = new Object();
        ActorRef<Command> self = getContext().getSelf();
        TerminatorHealth.Listener listener = new TerminatorHealth.Listener() {
            @Override
            public void onRank(Rank rank) {
                self.tell(new Ranked(place, round, rank));
            }

            @Override
            public void onHealth(Optional<String> failure) {
                self.tell(new Health(place, round, failure));
            }

            @Override
            public void onPassing(boolean passing) {
                self.tell(new Passing(place, round, passing));
            }

            @Override
            public void onWarning(Optional<String> warning) {
                self.tell(new Warned(place, round, warning));
            }

            @Override
            public void onEvent(boolean passed) {
                self.tell(new Checked(place, round, passed));
            }
        };
        Behavior<TerminatorHealth.Command> health = TerminatorHealth.create(
                terminator.binding().service().name(),
                terminator.config().checks(),
                terminator.binding().rank(),
                parts.probes(),
                parts.dials()::reached,
                parts.clock(),
                listener);
        checks.put(
                place,
                new Checks(
                        round,
                        getContext()
                                .spawnAnonymous(Behaviors.supervise(health).onFailure(SupervisorStrategy.restart()))));
    }

    private Behavior<Command> onRanked(Ranked ranked) {
        checked(ranked.place(), ranked.round())
                .ifPresent(known -> rank(ranked.place(), known, ranked.rank(), known.failedCheck()));
        return this;
    }

    private Behavior<Command> onHealth(Health health) {
        checked(health.place(), health.round()).ifPresent(known -> {
            if (known.failedCheck().isPresent() && health.failure().isEmpty()) {
                parts.dials().forget(known.now().key());
            }
            rank(health.place(), known, known.rank(), health.failure());
        });
        return this;
    }

    private Behavior<Command> onPassing(Passing result) {
        checked(result.place(), result.round()).ifPresent(_ -> {
            if (result.passing()) {
                parts.table().passing.add(result.place());
            } else {
                parts.table().passing.remove(result.place());
            }
        });
        return this;
    }

    private Behavior<Command> onWarned(Warned warned) {
        checked(warned.place(), warned.round())
                .ifPresent(_ -> parts.table()
                        .warnings
                        .compute(warned.place(), (_, _) -> warned.warning().orElse(null)));
        return this;
    }

    private Behavior<Command> onChecked(Checked checked) {
        checked(checked.place(), checked.round())
                .ifPresent(known -> known.terminator().reportHealth(checked.passed()));
        return this;
    }

    /** The terminator, if these checks are still its own. */
    private Optional<Hosted> checked(Place place, Object round) {
        return Optional.ofNullable(checks.get(place))
                .filter(running -> running.round().equals(round))
                .map(_ -> hosted.get(place));
    }
}
