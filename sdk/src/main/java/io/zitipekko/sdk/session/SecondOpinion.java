package io.zitipekko.sdk.session;

import io.zitipekko.sdk.http.HttpAnswer;
import io.zitipekko.transport.thread.Background;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Repeats a query at another controller if its own is frozen or stale. All queries share the search for that controller, so a
 * network without a quorum, or an overloaded one, gets few further requests. Thread-safe; nothing blocks.
 */
final class SecondOpinion {
    /** For an answer, and then for each controller's version. A slow query is not repeated while its controller tells that. */
    static final Duration TIMEOUT = Duration.ofMillis(250);

    /** For a poll, which nobody waits for. A busy controller lets a handshake wait for up to 4 s. */
    static final Duration LONG_TIMEOUT = Duration.ofSeconds(5);

    private static final long SEARCH_EVERY_NANOS = TimeUnit.MILLISECONDS.toNanos(750);

    record Answered(URI controller, HttpAnswer answer) {}

    // Guarded by this.
    private @Nullable CompletableFuture<URI> found;
    private long searchedAt;

    /**
     * The first answer that is not stale, or else the stale one.
     *
     * @param query must be safe to repeat
     * @param patience the time without an answer after which it searches
     * @param search finds the controller to use
     */
    CompletionStage<Answered> of(
            URI controller,
            Function<URI, CompletionStage<HttpAnswer>> query,
            Duration patience,
            Supplier<CompletionStage<URI>> search) {
        CompletableFuture<Answered> best = new CompletableFuture<>();
        CompletableFuture<HttpAnswer> own = query.apply(controller).toCompletableFuture();
        Supplier<CompletionStage<Void>> elsewhere = () -> shared(search)
                .thenCompose(other -> other.equals(controller)
                        ? CompletableFuture.completedStage(null)
                        : query.apply(other).thenAccept(answer -> best.complete(new Answered(other, answer))));
        var _ = own.whenComplete((answer, failure) -> {
            if (failure != null) {
                best.completeExceptionally(failure);
            } else if (FirstAnswer.isStale(answer)) {
                elsewhere.get().whenComplete((_, _) -> best.complete(new Answered(controller, answer)));
            } else {
                best.complete(new Answered(controller, answer));
            }
        });
        whileSilent(patience, () -> !own.isDone() && !best.isDone(), elsewhere);
        return best;
    }

    private static void whileSilent(
            Duration patience, BooleanSupplier silent, Supplier<CompletionStage<Void>> elsewhere) {
        Background.after(patience).execute(() -> {
            if (silent.getAsBoolean()) {
                elsewhere.get().whenComplete((_, _) -> whileSilent(patience, silent, elsewhere));
            }
        });
    }

    private synchronized CompletionStage<URI> shared(Supplier<CompletionStage<URI>> search) {
        if (found == null || (found.isDone() && System.nanoTime() - searchedAt > SEARCH_EVERY_NANOS)) {
            searchedAt = System.nanoTime();
            found = search.get().toCompletableFuture();
        }
        return found;
    }
}
