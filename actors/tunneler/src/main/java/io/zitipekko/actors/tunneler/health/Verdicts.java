package io.zitipekko.actors.tunneler.health;

import io.zitipekko.actors.tunneler.config.HealthCheck;
import io.zitipekko.actors.tunneler.overlay.Precedence;
import io.zitipekko.actors.tunneler.overlay.Rank;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Turns the results of one terminator's checks into its rank. Not thread-safe. */
final class Verdicts {
    /** The results of one check in a row. */
    static final class Row {
        private boolean passing;
        private int length;
        private Instant since = Instant.EPOCH;

        void add(boolean passed, Instant now) {
            if (length == 0 || passed != passing) {
                passing = passed;
                length = 0;
                since = now;
            }
            length++;
        }

        boolean isEmpty() {
            return length == 0;
        }

        boolean passes() {
            return passing;
        }

        /** 0 after a check that has passed, and before the first one. */
        int failures() {
            return passing ? 0 : length;
        }

        private boolean triggers(HealthCheck.Action action, Instant now) {
            boolean right = switch (action.trigger()) {
                case PASS -> passing;
                case FAIL -> !passing;
                case CHANGE -> length == 1;
            };
            return right
                    && length >= action.consecutiveEvents()
                    && Duration.between(since, now).compareTo(action.duration()) >= 0;
        }
    }

    private final Rank configured;
    private Rank rank;

    Verdicts(Rank configured) {
        this.configured = configured;
        this.rank = configured;
    }

    Rank rank() {
        return rank;
    }

    /** Whether a check has marked the terminator as failed, and no action can take that back. */
    boolean staysMarked(List<HealthCheck> checks) {
        return rank.precedence() != configured.precedence()
                && checks.stream()
                        .flatMap(check -> check.actions().stream())
                        .noneMatch(action -> action.effect() instanceof HealthCheck.MarkHealthy);
    }

    /**
     * Applies the actions that are due after a result.
     *
     * @return whether the controllers must hear of the result
     */
    boolean judge(HealthCheck check, Row row, Instant now) {
        boolean event = false;
        int cost = rank.cost();
        Precedence precedence = rank.precedence();
        for (HealthCheck.Action action : check.actions()) {
            if (!row.triggers(action, now)) {
                continue;
            }
            switch (action.effect()) {
                case HealthCheck.MarkHealthy _ -> precedence = configured.precedence();
                case HealthCheck.MarkUnhealthy _ -> precedence = Precedence.FAILED;
                case HealthCheck.SendEvent _ -> event = true;
                case HealthCheck.ChangeCost(int by) -> {
                    // While the terminator has failed, its cost does not grow, so that it recovers soon.
                    if (by < 0 || rank.precedence() != Precedence.FAILED) {
                        cost = Math.max(configured.cost(), Math.min(Rank.MAX_COST, cost + by));
                    }
                }
            }
        }
        rank = new Rank(cost, precedence);
        return event;
    }
}
