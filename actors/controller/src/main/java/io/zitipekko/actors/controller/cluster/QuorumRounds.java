package io.zitipekko.actors.controller.cluster;

import io.zitipekko.transport.thread.Timers;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Lets many callers share one {@link ControllerCluster#confirmCurrent}, so that routers cannot overload the leader. Thread-safe. */
public final class QuorumRounds {
    private static final Duration PAUSE = Duration.ofMillis(250);

    private final ControllerCluster cluster;
    private final Timers timers;
    private boolean pausing;
    private @Nullable CompletableFuture<Boolean> next;

    public QuorumRounds(ControllerCluster cluster, Timers timers) {
        this.timers = timers;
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
        timers.inlineAfter(PAUSE).execute(this::pauseEnded);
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
