package io.zitipekko.sdk.edge;

import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.ZitiException;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Runs a few requests at a time, in order. Thousands at once would use up their timeouts in the peer's queue, and hold up
 * all other requests. Thread-safe; nothing blocks.
 */
@Internal
public final class Turns {
    // Guarded by this.
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
    private int free;
    /** Whether a thread starts requests. Those that end at once would otherwise nest without limit. */
    private boolean starting;

    public Turns(int atOnce) {
        this.free = atOnce;
    }

    public <T> CompletionStage<T> take(Supplier<CompletionStage<T>> request) {
        CompletableFuture<T> result = new CompletableFuture<>();
        synchronized (this) {
            waiting.add(() -> CompletableFuture.completedStage(request)
                    .thenCompose(Supplier::get)
                    .whenComplete((value, failure) -> {
                        startMore(1);
                        if (failure == null) {
                            result.complete(value);
                        } else {
                            result.completeExceptionally(ZitiException.unwrapped(failure));
                        }
                    }));
        }
        startMore(0);
        return result;
    }

    private void startMore(int ended) {
        synchronized (this) {
            free += ended;
            if (starting) {
                return;
            }
            starting = true;
        }
        while (true) {
            Runnable next;
            synchronized (this) {
                if (free == 0 || waiting.isEmpty()) {
                    starting = false;
                    return;
                }
                free--;
                next = waiting.remove();
            }
            next.run();
        }
    }
}
