package io.zitipekko.transport.channel.underlay;

import io.zitipekko.transport.retry.Backoff;
import java.time.Duration;

/**
 * Computes when the next underlay of a channel may be dialed (protocol/01 section 10). Failures count per channel, not
 * per type. Callers pass the time, so this class never waits. Not thread-safe.
 */
final class DialSchedule {
    private static final Backoff.Policy RETRY = Backoff.Policy.doubling(Duration.ofSeconds(2), Duration.ofSeconds(60));

    private final long stableNanos;
    private final long gapNanos;
    private final Backoff backoff = new Backoff(RETRY);
    private long backoffNanos;
    private long lastDial;
    private long lastSuccess;
    private boolean dialed;

    /**
     * @param stableAfter an underlay that ends sooner counts as a failure; zero turns this rule off
     * @param gap shortest time between two dials
     */
    DialSchedule(Duration stableAfter, Duration gap) {
        this.stableNanos = stableAfter.toNanos();
        this.gapNanos = gap.toNanos();
    }

    /** The time to wait before the next dial. */
    Duration delay(long nowNanos) {
        if (stableNanos > 0 && lastSuccess != 0 && nowNanos - lastSuccess > stableNanos) {
            reset();
        }
        long gap = dialed ? Math.max(0, gapNanos - (nowNanos - lastDial)) : 0;
        return Duration.ofNanos(Math.max(backoffNanos, gap));
    }

    void dialing(long nowNanos) {
        dialed = true;
        lastDial = nowNanos;
    }

    void succeeded(long nowNanos) {
        lastSuccess = nowNanos;
        if (stableNanos == 0) {
            reset();
        }
    }

    void failed() {
        backoffNanos = backoff.next().toNanos();
        lastSuccess = 0;
    }

    /** An underlay has ended that was up since {@code upSinceNanos}. */
    void lost(long upSinceNanos, long nowNanos) {
        if (stableNanos > 0 && nowNanos - upSinceNanos < stableNanos) {
            failed();
        } else {
            reset();
        }
    }

    private void reset() {
        backoff.reset();
        backoffNanos = 0;
    }
}
