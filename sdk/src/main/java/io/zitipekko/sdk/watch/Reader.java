package io.zitipekko.sdk.watch;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The hints that one stream has not handled yet. They merge, so a slow stream needs no queue. Thread-safe. */
final class Reader {
    private final CompletableFuture<Void> end = new CompletableFuture<>();

    // Guarded by this.
    private @Nullable Hint pending;
    private @Nullable CompletableFuture<Optional<Hint>> waiting;

    /** All hints since the last call, as soon as there is one. Empty after {@link #end}. */
    synchronized CompletionStage<Optional<Hint>> next() {
        boolean ended = end.isDone();
        if (ended || pending != null) {
            Optional<Hint> taken = ended ? Optional.empty() : Optional.ofNullable(pending);
            pending = null;
            return CompletableFuture.completedStage(taken);
        }
        waiting = new CompletableFuture<>();
        return waiting;
    }

    void add(Hint hint) {
        CompletableFuture<Optional<Hint>> told;
        synchronized (this) {
            told = waiting;
            waiting = null;
            if (told == null) {
                pending = pending == null ? hint : pending.and(hint);
            }
        }
        if (told != null) {
            told.complete(Optional.of(hint));
        }
    }

    void whenEnded(Runnable task) {
        CompletionStage<Void> stage = end;
        stage.thenRun(task);
    }

    void end() {
        end.complete(null);
        CompletableFuture<Optional<Hint>> told;
        synchronized (this) {
            told = waiting;
            waiting = null;
        }
        if (told != null) {
            told.complete(Optional.empty());
        }
    }
}
