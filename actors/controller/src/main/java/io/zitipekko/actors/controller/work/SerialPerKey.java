package io.zitipekko.actors.controller.work;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Runs work one after the other for each key, and in parallel for different keys. Thread-safe. */
public final class SerialPerKey<K> {
    private final Map<K, Line> lines = new HashMap<>();
    private final int places;
    private final String what;

    private static final class Line {
        private CompletionStage<Void> last = CompletableFuture.completedFuture(null);
        private int length;
    }

    /**
     * @param places limit on running and waiting work together for one key
     * @param what names the work in the message of a refusal
     */
    public SerialPerKey(int places, String what) {
        this.places = places;
        this.what = what;
    }

    /**
     * Starts the work when all earlier work for {@code key} has ended. The stage fails with
     * {@link BoundedWork.Overloaded} if too much work is waiting.
     */
    public <T> CompletionStage<T> inTurn(K key, Supplier<CompletionStage<T>> work) {
        CompletableFuture<Void> over = new CompletableFuture<>();
        CompletionStage<Void> before;
        synchronized (lines) {
            Line line = lines.computeIfAbsent(key, none -> new Line());
            if (line.length == places) {
                return CompletableFuture.failedFuture(new BoundedWork.Overloaded(what));
            }
            line.length++;
            before = line.last;
            line.last = over;
        }
        return before.thenCompose(mine -> work.get()).whenComplete((result, failure) -> {
            synchronized (lines) {
                lines.computeIfPresent(key, (same, line) -> --line.length == 0 ? null : line);
            }
            over.complete(null);
        });
    }
}
