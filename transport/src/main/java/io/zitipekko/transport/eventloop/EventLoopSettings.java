package io.zitipekko.transport.eventloop;

import com.typesafe.config.Config;
import io.zitipekko.transport.text.GoDuration;
import java.time.Duration;

/**
 * Settings of an event loop.
 *
 * @param fallbackThreads threads for tasks that other threads than a selector's submit
 * @param maxRun tasks to run in a row before the fallback threads receive the rest
 * @param maxTime time to run tasks in a row before the fallback threads receive the rest
 */
record EventLoopSettings(int fallbackThreads, int maxRun, Duration maxTime) {
    EventLoopSettings {
        if (fallbackThreads < 1) {
            throw new IllegalArgumentException("fallback-threads: " + fallbackThreads + " (expected: >= 1)");
        }
        if (maxRun < 1) {
            throw new IllegalArgumentException("max-run: " + maxRun + " (expected: >= 1)");
        }
        if (maxTime.isNegative() || maxTime.isZero()) {
            throw new IllegalArgumentException("max-time: " + GoDuration.text(maxTime) + " (expected: > 0)");
        }
    }

    /** Reads the dispatcher's settings. 0 fallback threads means one per processor. */
    static EventLoopSettings of(Config config) {
        int threads = config.getInt("fallback-threads");
        return new EventLoopSettings(
                threads == 0 ? Runtime.getRuntime().availableProcessors() : threads,
                config.getInt("max-run"),
                config.getDuration("max-time"));
    }
}
