package io.zitipekko.api.dashboard;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Computes a result on demand, and gives it to all callers for a while. The longer that took, the longer the result is kept. So
 * any number of callers cost 5% of one core, and no caller costs nothing, not even memory. A busy machine makes any work slow, so the time
 * has a limit, beyond which they cost up to half a core. Thread-safe.
 */
public final class SharedResult<T> {
    private static final Duration MIN_DURATION = Duration.ofSeconds(2);
    private static final Duration MAX_REST = Duration.ofSeconds(10);
    private static final int REST_PER_WORK = 19;

    private final Supplier<T> compute;
    private final LongSupplier nanos;
    private final Function<Duration, Executor> after;
    private final AtomicReference<@Nullable CompletableFuture<T>> current = new AtomicReference<>();

    /** @param after gives an executor that runs its tasks after a delay */
    SharedResult(Supplier<T> compute, LongSupplier nanos, Function<Duration, Executor> after) {
        this.compute = compute;
        this.nanos = nanos;
        this.after = after;
    }

    public static <T> SharedResult<T> of(Supplier<T> compute) {
        return new SharedResult<>(
                compute,
                System::nanoTime,
                delay -> CompletableFuture.delayedExecutor(delay.toMillis(), TimeUnit.MILLISECONDS, Runnable::run));
    }

    /** The first caller computes in its own thread. The others do not block. */
    public CompletionStage<T> get() {
        CompletableFuture<T> mine = new CompletableFuture<>();
        CompletableFuture<T> known = current.compareAndExchange(null, mine);
        if (known != null) {
            return known;
        }
        long began = nanos.getAsLong();
        return mine.completeAsync(compute, Runnable::run).whenComplete((_, _) -> {
            Duration work = Duration.ofNanos(nanos.getAsLong() - began);
            Duration rest = Collections.min(List.of(work.multipliedBy(REST_PER_WORK), MAX_REST));
            after.apply(Collections.max(List.of(MIN_DURATION, rest, work))).execute(() -> current.set(null));
        });
    }
}
