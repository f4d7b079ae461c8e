package io.zitipekko.actors.router.edge.session;

import io.zitipekko.transport.xgress.end.CircuitTimer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/**
 * Wakes its owner when a right expires. Exact to the millisecond, unlike the timers of actors, which tick every ten
 * milliseconds. It may wake the owner too early: then the owner sets it again. Not thread-safe.
 */
public final class ExpiryAlarm {
    /**
     * Rights expire by the clock, but timers measure elapsed time. This interval limits the delay after the clock was
     * set forward.
     */
    private static final Duration MAX_CHECK_INTERVAL = Duration.ofMillis(500);

    private final InstantSource clock;
    private final CircuitTimer timer;
    private final Runnable wake;
    private CircuitTimer.@Nullable Scheduled next;

    /** @param wake runs in a thread of the timer and must not block */
    public ExpiryAlarm(InstantSource clock, CircuitTimer timer, Runnable wake) {
        this.clock = clock;
        this.timer = timer;
        this.wake = wake;
    }

    /** Replaces the instant that was set before. */
    public void set(Instant at) {
        cancel();
        Duration left = Duration.between(clock.instant(), at);
        Duration pause =
                left.compareTo(MAX_CHECK_INTERVAL) > 0 ? MAX_CHECK_INTERVAL : left.isNegative() ? Duration.ZERO : left;
        next = timer.schedule(pause.toNanos(), wake);
    }

    public void cancel() {
        if (next != null) {
            next.cancel();
            next = null;
        }
    }
}
