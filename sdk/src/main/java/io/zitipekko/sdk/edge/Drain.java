package io.zitipekko.sdk.edge;

import io.zitipekko.sdk.Internal;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Waits for written bytes before a close. On a slow line they need minutes, and a dead peer never takes them. So the
 * wait lasts as long as they become fewer.
 */
@Internal
public final class Drain {
    private static final Duration LOOK_EVERY = Duration.ofSeconds(1);
    /**
     * Number of looks without progress after which the peers count as dead. Networks repair a lost way within ten
     * seconds, and a circuit sends its data again some 13 seconds after the first attempt.
     */
    private static final int TIMEOUT = 15;

    private Drain() {}

    /**
     * Completes with {@code done}, or when the bytes have not become fewer for fifteen seconds. Never fails.
     *
     * @param left number of bytes that the peers do not have yet
     */
    public static CompletableFuture<Void> until(CompletableFuture<?> done, LongSupplier left) {
        return until(done, left, LOOK_EVERY);
    }

    static CompletableFuture<Void> until(CompletableFuture<?> done, LongSupplier left, Duration lookEvery) {
        return until(done, left, lookEvery, left.getAsLong(), 0);
    }

    private static CompletableFuture<Void> until(
            CompletableFuture<?> done, LongSupplier left, Duration lookEvery, long least, int idle) {
        return done.<Void>handle((_, _) -> null)
                .completeOnTimeout(null, lookEvery.toMillis(), TimeUnit.MILLISECONDS)
                .thenCompose(_ -> {
                    long now = left.getAsLong();
                    int idleNow = now < least ? 0 : idle + 1;
                    return done.isDone() || idleNow >= TIMEOUT
                            ? CompletableFuture.completedFuture(null)
                            : until(done, left, lookEvery, Math.min(least, now), idleNow);
                });
    }
}
