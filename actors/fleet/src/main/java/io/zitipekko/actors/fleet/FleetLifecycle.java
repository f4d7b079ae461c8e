package io.zitipekko.actors.fleet;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;

/**
 * Holds a node's actor system for the fleet, and ends it with the node. A system that has just started when the node
 * ends is ended, too; it would keep the process alive. Thread-safe.
 */
public final class FleetLifecycle {
    /** Less than Pekko allows for a phase of the node's own shutdown, after which it would warn. */
    private static final int MAX_END_SECONDS = 4;

    private @Nullable ActorSystem<?> system;
    private boolean over;

    /** Takes a new system. Returns false if the node ends; the new system then ends, too. */
    public synchronized boolean began(ActorSystem<?> started) {
        if (over) {
            FleetSystem.end(started);
            return false;
        }
        system = started;
        return true;
    }

    /** Forgets a system that has ended. */
    public synchronized void ended(ActorSystem<?> gone) {
        if (system == gone) {
            system = null;
        }
    }

    public synchronized @Nullable ActorSystem<?> system() {
        return system;
    }

    public synchronized boolean isOver() {
        return over;
    }

    /** The node ends. Completes when this member has left the cluster, or has used up its time. The others then find it unreachable. */
    public synchronized CompletionStage<Done> end() {
        over = true;
        return system == null
                ? CompletableFuture.completedFuture(Done.getInstance())
                : FleetSystem.end(system)
                        .toCompletableFuture()
                        .copy()
                        .completeOnTimeout(Done.getInstance(), MAX_END_SECONDS, TimeUnit.SECONDS);
    }
}
