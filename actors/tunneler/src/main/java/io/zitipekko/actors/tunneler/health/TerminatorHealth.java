package io.zitipekko.actors.tunneler.health;

import io.zitipekko.actors.tunneler.config.HealthCheck;
import io.zitipekko.actors.tunneler.health.Verdicts.Row;
import io.zitipekko.actors.tunneler.overlay.Rank;
import io.zitipekko.transport.logging.LogLine;
import io.zitipekko.transport.refusal.NetworkName;
import java.time.Clock;
import java.time.Duration;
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

    private static final Duration UNTIL_SECOND_OPINION = Duration.ofSeconds(5);
    private static final Duration WHILE_FAILING = Duration.ofSeconds(10);

    /** The messages of this actor. */
    public sealed interface Command {}

    private record Look(int check) implements Command {}

    private record Looked(int check, Optional<String> failure) implements Command {}

    /** Hears of the results. Must not block. */
    public interface Listener {
        /** The terminator has a new rank. */
        void onRank(Rank rank);

        /** A check fails for this new reason, or all pass again. */
        void onHealth(Optional<String> failure);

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
    private final Clock clock;
    private final Listener listener;

    private TerminatorHealth(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            String service,
            List<HealthCheck> checks,
            Rank configured,
            Function<HealthCheck, CompletionStage<Optional<String>>> probes,
            Clock clock,
            Listener listener) {
        super(context);
        this.timers = timers;
        this.service = service;
        this.checks = checks;
        this.verdicts = new Verdicts(configured);
        this.probes = probes;
        this.clock = clock;
        this.listener = listener;
        // After a restart of this actor, the results of before no longer count.
        listener.onRank(configured);
        listener.onHealth(Optional.empty());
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

    /** @param configured the rank without the checks */
    public static Behavior<Command> create(
            String service,
            List<HealthCheck> checks,
            Rank configured,
            Function<HealthCheck, CompletionStage<Optional<String>>> probes,
            Clock clock,
            Listener listener) {
        return Behaviors.setup(context -> Behaviors.withTimers(
                timers -> new TerminatorHealth(context, timers, service, checks, configured, probes, clock, listener)));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Look.class, this::onLook)
                .onMessage(Looked.class, this::onLooked)
                .build();
    }

    private Behavior<Command> onLook(Look look) {
        getContext()
                .pipeToSelf(
                        probes.apply(checks.get(look.check())),
                        (failure, broken) -> new Looked(
                                look.check(), broken == null ? failure : Optional.of(String.valueOf(broken))));
        return this;
    }

    private Behavior<Command> onLooked(Looked looked) {
        HealthCheck check = checks.get(looked.check());
        Row row = rows.get(looked.check());
        boolean passed = looked.failure().isEmpty();
        row.add(passed, clock.instant());
        Optional<String> failure = looked.failure()
                .filter(any -> !check.automatic() || row.failures() >= HealthCheck.FAILURES_UNTIL_UNHEALTHY);
        Optional<String> former = Optional.ofNullable(failures.get(looked.check()));
        if (!failure.equals(former)) {
            failures.compute(looked.check(), (index, before) -> failure.orElse(null));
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
        timers.startSingleTimer(looked.check(), new Look(looked.check()), pause(check, row));
        return this;
    }

    /** An automatic check is rare, so it hurries to confirm a failure, and to notice its end. */
    private static Duration pause(HealthCheck check, Row row) {
        if (!check.automatic() || row.failures() == 0) {
            return check.interval();
        }
        return row.failures() < HealthCheck.FAILURES_UNTIL_UNHEALTHY ? UNTIL_SECOND_OPINION : WHILE_FAILING;
    }
}
