package io.zitipekko.actors.model;

import io.zitipekko.transport.retry.Backoff;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The end of a wait for something that announces itself to nobody, on the monotonic clock.
 *
 * @param executor runs the checks
 */
public record Deadline(long nanos, Executor executor) {
    private static final Backoff.Policy PAUSES = Backoff.Policy.doubling(Duration.ofMillis(2), Duration.ofMillis(100));

    public Deadline(Duration timeout, Executor executor) {
        this(System.nanoTime() + timeout.toNanos(), executor);
    }

    /** The time that is left, at least a millisecond. */
    public Duration left() {
        return Duration.ofNanos(Math.max(1_000_000, nanos - System.nanoTime()));
    }

    /**
     * Repeats a check until it finds no obstacle. Fails if a check fails.
     *
     * @return the obstacle that remained at the deadline; empty on success
     */
    public CompletionStage<Optional<String>> await(Supplier<CompletionStage<Optional<String>>> obstacle) {
        return await(obstacle, new Backoff(PAUSES), executor);
    }

    /** Like {@link #await}, for a check that answers at once. */
    public CompletionStage<Optional<String>> poll(Supplier<Optional<String>> obstacle) {
        return await(() -> CompletableFuture.completedFuture(obstacle.get()));
    }

    private CompletionStage<Optional<String>> await(
            Supplier<CompletionStage<Optional<String>>> obstacle, Backoff backoff, Executor when) {
        return CompletableFuture.supplyAsync(obstacle, when)
                .thenCompose(check -> check)
                .thenCompose(found -> {
                    long pause = backoff.next().toNanos();
                    return found.isEmpty() || nanos - System.nanoTime() < 2 * pause
                            ? CompletableFuture.completedFuture(found)
                            : await(
                                    obstacle,
                                    backoff,
                                    CompletableFuture.delayedExecutor(pause, TimeUnit.NANOSECONDS, executor));
                });
    }
}
