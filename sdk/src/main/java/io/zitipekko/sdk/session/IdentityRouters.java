package io.zitipekko.sdk.session;

import io.zitipekko.sdk.auth.EdgeRouterDetail;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The edge routers of the identity, so that thousands of services share one request. Thread-safe; nothing blocks. */
final class IdentityRouters {
    private final Supplier<CompletionStage<List<EdgeRouterDetail>>> source;
    private volatile List<EdgeRouterDetail> last = List.of();

    // Guarded by this.
    private @Nullable CompletableFuture<List<EdgeRouterDetail>> asked;
    private long askedAt;

    IdentityRouters(Supplier<CompletionStage<List<EdgeRouterDetail>>> source) {
        this.source = source;
    }

    /** The last answer; empty before the first one. */
    List<EdgeRouterDetail> last() {
        return last;
    }

    /** The result of a request of at most this age, or of a new one. */
    CompletionStage<List<EdgeRouterDetail>> youngerThan(Duration age) {
        CompletableFuture<List<EdgeRouterDetail>> fresh = new CompletableFuture<>();
        synchronized (this) {
            if (asked != null && System.nanoTime() - askedAt < age.toNanos()) {
                return asked;
            }
            asked = fresh;
            askedAt = System.nanoTime();
        }
        source.get().whenComplete((routers, failure) -> {
            if (failure == null) {
                last = routers;
                fresh.complete(routers);
            } else {
                fresh.completeExceptionally(failure);
            }
        });
        return fresh.minimalCompletionStage();
    }
}
