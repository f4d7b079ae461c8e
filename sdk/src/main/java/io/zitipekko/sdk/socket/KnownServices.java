package io.zitipekko.sdk.socket;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The services that an identity may dial. Asks a controller for them at most once a minute. While no controller answers,
 * the last list counts, because connections over routers still work then. Thread-safe; nothing blocks.
 */
final class KnownServices {
    private static final long MEMORY_NANOS = Duration.ofMinutes(1).toNanos();
    /** A list of this age still counts while a controller is asked, so that no dial waits for the answer. */
    private static final long OLD_NANOS = Duration.ofMinutes(5).toNanos();
    /** A name that is unknown may be new, so ask again, but not for each call. */
    private static final long MIN_NANOS = Duration.ofSeconds(1).toNanos();
    /** Time that a controller has for its answer before the last list counts. */
    private static final long TIMEOUT_NANOS = Duration.ofSeconds(1).toNanos();

    /** @param identity name of the identity */
    record Listed(Intercepts intercepts, String identity) {}

    private final Supplier<CompletionStage<Listed>> source;
    private final LongSupplier nanoTime;

    // Guarded by this.
    private @Nullable Listed last;
    private long listedAt;
    private boolean outdated;
    private @Nullable CompletableFuture<Listed> asked;
    private long askedAt;

    KnownServices(Supplier<CompletionStage<Listed>> source, LongSupplier nanoTime) {
        this.source = source;
        this.nanoTime = nanoTime;
    }

    /** A list of the last minutes. When no controller answers in time, an older one. */
    CompletionStage<Listed> recent() {
        Listed known;
        boolean counts;
        long left;
        synchronized (this) {
            known = last;
            if (known != null && isYoungerThan(MEMORY_NANOS)) {
                return CompletableFuture.completedStage(known);
            }
            counts = isYoungerThan(OLD_NANOS);
            left = TIMEOUT_NANOS - (asked == null ? 0 : nanoTime.getAsLong() - askedAt);
        }
        CompletableFuture<Listed> next = ask();
        if (known == null) {
            return next;
        }
        return counts || left <= 0
                ? CompletableFuture.completedStage(known)
                : next.exceptionally(_ -> known).completeOnTimeout(known, left, TimeUnit.NANOSECONDS);
    }

    /** A list of the last second. */
    CompletionStage<Listed> latest() {
        synchronized (this) {
            if (last != null && isYoungerThan(MIN_NANOS)) {
                return CompletableFuture.completedStage(last);
            }
        }
        return ask();
    }

    /**
     * Call this after a failed dial, because the services may have changed. Applications often dial again at once, so a
     * list of the last second still counts.
     */
    synchronized void changed() {
        outdated = true;
    }

    private boolean isYoungerThan(long nanos) {
        return nanoTime.getAsLong() - listedAt < (outdated ? Math.min(nanos, MIN_NANOS) : nanos);
    }

    private CompletableFuture<Listed> ask() {
        CompletableFuture<Listed> fresh = new CompletableFuture<>();
        synchronized (this) {
            if (asked != null) {
                return asked;
            }
            asked = fresh;
            askedAt = nanoTime.getAsLong();
        }
        source.get().whenComplete((listed, failure) -> {
            synchronized (this) {
                asked = null;
                if (failure == null) {
                    last = listed;
                    listedAt = nanoTime.getAsLong();
                    outdated = false;
                }
            }
            if (failure == null) {
                fresh.complete(listed);
            } else {
                fresh.completeExceptionally(failure);
            }
        });
        return fresh;
    }
}
