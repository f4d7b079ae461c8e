package io.zitipekko.overlay;

import java.time.Duration;

/** Measures the time in which this process could run. A long gap between two readings counts only in part, because a pause may have caused it. */
final class Stopwatch {
    private static final long LONGEST_STEP = Duration.ofMillis(50).toNanos();

    private long last = System.nanoTime();
    private Duration running = Duration.ZERO;

    synchronized Duration running() {
        long now = System.nanoTime();
        running = running.plusNanos(Math.min(now - last, LONGEST_STEP));
        last = now;
        return running;
    }
}
