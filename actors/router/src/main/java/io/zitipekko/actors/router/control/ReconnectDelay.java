package io.zitipekko.actors.router.control;

import java.time.Duration;
import java.util.function.DoubleSupplier;

/**
 * Computes when to dial a lost controller again. A restarted controller returns within seconds, and no circuit can be
 * opened until its routers have reconnected. So for half a minute the router tries often, at the cost of a refused
 * connection each time. Afterwards it tries ever less often, but never waits longer than 45 seconds: a controller that
 * returns after hours needs its routers at once, too. A random factor spreads the delays, so that the routers of
 * a network do not reconnect at the same moment. Not thread-safe. Callers pass the time, so this class never waits.
 */
final class ReconnectDelay {
    private static final Duration FIRST = Duration.ofMillis(50);
    private static final Duration LONGEST_WHILE_EAGER = Duration.ofMillis(250);
    private static final Duration EAGER = Duration.ofSeconds(30);
    private static final Duration LONGEST = Duration.ofSeconds(30);
    private static final double GROWTH = 1.5;

    /** A channel that ended sooner was probably refused, so do not dial again at once. */
    private static final Duration SHORT_LIFE = Duration.ofSeconds(10);

    private static final Duration AFTER_SHORT_LIFE = Duration.ofSeconds(1);

    private final DoubleSupplier random;
    private Duration next = FIRST;
    private long openedAt;
    private long awaySince;
    private boolean away;

    /** @param random returns numbers from 0 to below 1 */
    ReconnectDelay(DoubleSupplier random) {
        this.random = random;
    }

    /** Records that a channel was opened. */
    void opened(long nowNanos) {
        openedAt = nowNanos;
        next = FIRST;
        away = false;
    }

    /** The time to wait after a lost channel. */
    Duration afterLoss(long nowNanos) {
        return spread(nowNanos - openedAt < SHORT_LIFE.toNanos() ? AFTER_SHORT_LIFE : FIRST);
    }

    /** The time to wait after a failed dial. */
    Duration afterFailure(long nowNanos) {
        if (!away) {
            away = true;
            awaySince = nowNanos;
        }
        Duration longest = nowNanos - awaySince < EAGER.toNanos() ? LONGEST_WHILE_EAGER : LONGEST;
        Duration delay = shorter(next, longest);
        next = shorter(Duration.ofNanos((long) (delay.toNanos() * GROWTH)), LONGEST);
        return spread(delay);
    }

    private static Duration shorter(Duration a, Duration b) {
        return a.compareTo(b) < 0 ? a : b;
    }

    private Duration spread(Duration delay) {
        return Duration.ofNanos((long) (delay.toNanos() * (0.5 + random.getAsDouble())));
    }
}
