package io.zitipekko.api.scim;

import io.zitipekko.actors.controller.work.RateLimit;
import io.zitipekko.api.http.answer.ApiError;
import java.time.Duration;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Limits the requests of one provider. Thread-safe. */
final class ProviderLoad {
    static final int PER_SECOND = 500;
    static final int BURST = 5000;
    static final int MAX_WAITING = 100;

    /** The requests of a lane run one at a time. A change of a user is in none, so a deactivation never waits here. */
    enum Lane {
        /** Concurrent ones would conflict over a group or a person, and be derived again and again. */
        GROUP_CHANGES,
        /** They must not take all threads from logins. */
        SCANS
    }

    private final Executor executor;
    private final RateLimit<ProviderLoad> rate;
    private final Map<Lane, CompletionStage<?>> last = new EnumMap<>(Lane.class);
    private int waiting;

    ProviderLoad(Executor executor, InstantSource clock) {
        this.executor = executor;
        this.rate = new RateLimit<>(BURST, Duration.ofSeconds(1).dividedBy(PER_SECOND), clock);
    }

    /** @throws ApiError 429 */
    void count() {
        if (!rate.take(this)) {
            throw tooMany("more than " + PER_SECOND + " requests a second");
        }
    }

    /** @throws ApiError 429 */
    synchronized <T> CompletionStage<T> inTurn(Lane lane, Supplier<CompletionStage<T>> work) {
        if (waiting >= MAX_WAITING) {
            throw tooMany(MAX_WAITING + " requests are already waiting");
        }
        waiting++;
        CompletionStage<T> result = last.getOrDefault(lane, CompletableFuture.completedFuture(null))
                .thenComposeAsync(_ -> work.get(), executor);
        last.put(lane, result.handle((_, _) -> finished()));
        return result;
    }

    private synchronized int finished() {
        return --waiting;
    }

    private static ApiError tooMany(String why) {
        return ApiError.of("SERVER_TOO_MANY_REQUESTS", 429, why + ": retry later")
                .withHeader("Retry-After", "1");
    }
}
