package io.zitipekko.actors.controller.cluster;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Lets many callers share one {@link ControllerCluster#confirmCurrent}, so that routers cannot overload the leader. Thread-safe. */
public final class QuorumRounds {
    private static final Executor AFTER_PAUSE =
            CompletableFuture.delayedExecutor(250, TimeUnit.MILLISECONDS, Runnable::run);

    private final ControllerCluster cluster;
    private boolean pausing;
    private @Nullable CompletableFuture<Boolean> next;

    public QuorumRounds(ControllerCluster cluster) {
        this.cluster = cluster;
    }

    /** Joins a round that begins after this call. One that is under way could miss a change from before the call. */
    public CompletionStage<Boolean> confirmCurrent() {
        synchronized (this) {
            if (pausing) {
                next = Objects.requireNonNullElseGet(next, CompletableFuture::new);
                return next;
            }
            pausing = true;
        }
        return begin();
    }

    private CompletionStage<Boolean> begin() {
        AFTER_PAUSE.execute(this::pauseEnded);
        return cluster.confirmCurrent();
    }

    private void pauseEnded() {
        CompletableFuture<Boolean> waiting;
        synchronized (this) {
            waiting = next;
            next = null;
            pausing = waiting != null;
        }
        if (waiting != null) {
            begin().thenAccept(waiting::complete);
        }
    }
}
