package io.zitipekko.actors.router.forwarder;

import java.time.Duration;

/** Runs a task later, on a thread that must not be blocked. */
@FunctionalInterface
public interface Scheduler {
    void schedule(Duration delay, Runnable task);
}
