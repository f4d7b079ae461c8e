package io.zitipekko.actors.tunneler.health;

import io.zitipekko.actors.tunneler.config.HealthCheck;
import io.zitipekko.actors.tunneler.health.Verdicts.Row;
import io.zitipekko.actors.tunneler.overlay.Rank;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.logging.LogLine;
import io.zitipekko.transport.refusal.NetworkName;
import io.zitipekko.transport.text.Cause;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats the health checks of one terminator. The tunneler starts one for each terminator with checks, and restarts it after a
 * failure; the terminator then has its configured rank again.
 */
public final class TerminatorHealth extends AbstractBehavior<TerminatorHealth.Command> {
    private static final Logger LOG = LoggerFactory.getLogger(TerminatorHealth.class);

    /** The messages of this actor. */
    public sealed interface Command {}

    private record Look(int check) implements Command {}

    private record Looked(int check, Optional<String> failure) implements Command {}

    private enum Signal implements Command {
        UNSUPPORTED
    }

    /** Hears of the results. Must not block. */
    public interface Listener {
        /** The terminator has a new rank. */
        void onRank(Rank rank);

        /** A check fails for this new reason, or all pass again. */
        void onHealth(Optional<String> failure);

        /** Whether the last result of each check is a pass. Before the first results, it is not. */
        void onPassing(boolean passing);

        /** What is wrong even while the checks pass has changed. */
        void onWarning(Optional<String> warning);

        /** The controllers must hear of this result. */
        void onEvent(boolean passed);
    }

    private final TimerScheduler<Command> timers;
    private final String service;
    private final List<HealthCheck> checks;
    private final List<Row> rows = new ArrayList<>();
    /** The reasons of the checks that fail, by their index. */
    private final TreeMap<Integer, String> failures = new TreeMap<>();

    private final Verdicts verdicts;
    private final Function<HealthCheck, CompletionStage<Optional<String>>> probes;
    private final Function<TransportAddress, Optional<Instant>> reached;
    private final Clock clock;
    private final Listener listener;
    /** A terminator has one automatic check at most. */
    private final Pace pace = new Pace();

    /** Earlier connections say nothing new. */
    private Instant knownUntil;

    private final Relapses relapses = new Relapses();
    private boolean passing;
    private Optional<String> warning = Optional.empty();

    private TerminatorHealth(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            String service,
            List<HealthCheck> checks,
            Rank configured,
            Function<HealthCheck, CompletionStage<Optional<String>>> probes,
            Function<TransportAddress, Optional<Instant>> reached,
            Clock clock,
            Listener listener) {
        super(context);
        this.timers = timers;
        this.service = service;
        this.checks = checks;
        this.verdicts = new Verdicts(configured);
        this.probes = probes;
        this.reached = reached;
        this.clock = clock;
        this.knownUntil = clock.instant();
        this.listener = listener;
        // After a restart of this actor, the results of before no longer count.
        listener.onRank(configured);
        listener.onHealth(Optional.empty());
        listener.onPassing(false);
        listener.onWarning(warning);
        for (int i = 0; i < checks.size(); i++) {
            rows.add(new Row());
            if (checks.get(i).automatic()) {
                // A host with hundreds of services must not try them all in the same moment.
                timers.startSingleTimer(
                        i,
                        new Look(i),
                        Duration.ofMillis(ThreadLocalRandom.current().nextLong(1_000, 3_000)));
            } else {
                context.getSelf().tell(new Look(i));
            }
        }
    }

    /**
     * @param configured the rank without the checks
     * @param reached when a user's connection to a server has last succeeded
     */
    public static Behavior<Command> create(
            String service,
            List<HealthCheck> checks,
            Rank configured,
            Function<HealthCheck, CompletionStage<Optional<String>>> probes,
            Function<TransportAddress, Optional<Instant>> reached,
            Clock clock,
            Listener listener) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers ->
                new TerminatorHealth(context, timers, service, checks, configured, probes, reached, clock, listener)));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Look.class, this::onLook)
                .onMessage(Looked.class, this::onLooked)
                .onMessageEquals(Signal.UNSUPPORTED, () -> this)
                .build();
    }

    private Behavior<Command> onLook(Look look) {
        HealthCheck check = checks.get(look.check());
        if (check.automatic() && check.probe() instanceof HealthCheck.Port port) {
            Instant now = clock.instant();
            Optional<Instant> connected =
                    reached.apply(port.address()).filter(time -> time.isAfter(knownUntil) && !time.isAfter(now));
            knownUntil = now;
            if (connected.isPresent()) {
                pace.reached();
                judge(new Looked(look.check(), Optional.empty()));
                // The connection stands in for a check, so the interval has begun with it.
                Duration rest = Duration.between(now, connected.get().plus(check.interval()));
                return next(look.check(), rest.isNegative() ? Duration.ZERO : rest);
            }
            if (pace.skips()) {
                return next(look.check(), check.interval());
            }
        }
        getContext().pipeToSelf(probes.apply(check), (failure, broken) -> {
            if (broken == null) {
                return new Looked(look.check(), failure);
            }
            return Cause.of(broken) instanceof ServerProbes.Unsupported
                    ? Signal.UNSUPPORTED
                    : new Looked(look.check(), Optional.of(String.valueOf(broken)));
        });
        return this;
    }

    private Behavior<Command> onLooked(Looked looked) {
        HealthCheck check = checks.get(looked.check());
        judge(looked);
        if (check.automatic() && pace.checked(rows.get(looked.check()).failures())) {
            LogLine.warn(LOG)
                    .serviceName(service)
                    .log(
                            "service {}: checking it only every 5 minutes for a day, because a firewall seems to limit new"
                                    + " connections: exempt this host there, or use 'expose --no-health-check'",
                            NetworkName.of(service));
        }
        return next(looked.check(), check.interval());
    }

    private Behavior<Command> next(int check, Duration pause) {
        timers.startSingleTimer(check, new Look(check), pause);
        return this;
    }

    private void judge(Looked looked) {
        HealthCheck check = checks.get(looked.check());
        Row row = rows.get(looked.check());
        boolean passed = looked.failure().isEmpty();
        if (check.automatic() && row.isEmpty()) {
            // The first result needs no second one. Else a host that restarts would seem to end its target's outage.
            row.add(passed, clock.instant());
        }
        row.add(passed, clock.instant());
        Optional<String> failure = looked.failure()
                .filter(_ -> !check.automatic() || row.failures() >= HealthCheck.FAILURES_UNTIL_UNHEALTHY);
        Optional<String> former = Optional.ofNullable(failures.get(looked.check()));
        if (!failure.equals(former)) {
            failures.compute(looked.check(), (_, _) -> failure.orElse(null));
            listener.onHealth(failures.values().stream().findFirst());
        }
        if (failure.isPresent() != former.isPresent()) {
            LogLine.info(LOG)
                    .serviceName(service)
                    .log(
                            "service {}: health check {}",
                            NetworkName.of(service),
                            failure.map(reason -> "failed: " + reason).orElse("passed"));
        }
        Rank before = verdicts.rank();
        boolean event = verdicts.judge(check, row, clock.instant());
        if (!verdicts.rank().equals(before)) {
            listener.onRank(verdicts.rank());
        }
        if (event) {
            listener.onEvent(passed);
        }
        if (passing != rows.stream().allMatch(Row::passes)) {
            passing = !passing;
            listener.onPassing(passing);
        }
        Optional<String> latest = warning(relapses.add(!failures.isEmpty(), clock.instant()));
        if (!latest.equals(warning)) {
            warning = latest;
            listener.onWarning(warning);
        }
    }

    private Optional<String> warning(boolean keepsFailing) {
        if (keepsFailing) {
            return Optional.of("its server keeps failing: its health check found three outages within ten minutes");
        }
        return Optional.of("it stays marked as failed although its health check passes:"
                        + " give the check the action 'mark healthy'")
                .filter(_ -> verdicts.staysMarked(checks));
    }
}
