package io.zitipekko.api.management.network;

import io.zitipekko.api.http.answer.ApiErrors;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Ends a plan that takes too long, because its caller decides how much work it is. It counts the CPU time of the thread
 * that made it, so a busy machine only delays a plan, within the CLI's timeout.
 */
final class TimeLimit {
    private static final Duration CPU_TIME = Duration.ofSeconds(25);
    static final Duration MAX_DURATION = Duration.ofSeconds(50);

    private final LongSupplier nanos;
    private final LongSupplier cpuNanos;
    private final long start;
    private final long cpuStart;

    TimeLimit() {
        this(System::nanoTime, ManagementFactory.getThreadMXBean()::getCurrentThreadCpuTime);
    }

    TimeLimit(LongSupplier nanos, LongSupplier cpuNanos) {
        this.nanos = nanos;
        this.cpuNanos = cpuNanos;
        this.start = nanos.getAsLong();
        this.cpuStart = cpuNanos.getAsLong();
    }

    /** @throws ApiError 503 if the time is up */
    void check() {
        long elapsed = nanos.getAsLong() - start;
        // Reading the CPU time is a system call, and that time is never the longer one.
        if (elapsed < CPU_TIME.toNanos()) {
            return;
        }
        if (cpuNanos.getAsLong() - cpuStart >= CPU_TIME.toNanos()) {
            throw refusal(CPU_TIME.toSeconds() + " s of CPU time", "split the file");
        }
        if (elapsed >= MAX_DURATION.toNanos()) {
            throw refusal(MAX_DURATION.toSeconds() + " s", "retry when the controller is less busy, or split the file");
        }
    }

    private static RuntimeException refusal(String limit, String remedy) {
        return ApiErrors.timeout()
                .because("UNHANDLED", "planning takes more than " + limit + ", so no change was made: " + remedy);
    }
}
