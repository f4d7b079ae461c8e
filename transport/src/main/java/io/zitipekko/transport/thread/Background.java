package io.zitipekko.transport.thread;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs timers and short blocking work in place of the JDK's common pool. On two cores, that pool has one thread, which the SDK would share
 * with its application. Thread-safe.
 */
public final class Background {
    static final int MOST_THREADS = 64;

    /** A task waits only if all threads are busy. Unused threads end after some seconds, so nothing needs to close them. */
    public static final Executor THREADS = pool();

    private Background() {}

    /** Runs each task after this delay. */
    public static Executor after(Duration delay) {
        return CompletableFuture.delayedExecutor(TimeUnit.NANOSECONDS.convert(delay), TimeUnit.NANOSECONDS, THREADS);
    }

    private static Executor pool() {
        AtomicInteger count = new AtomicInteger();
        Handover waiting = new Handover();
        return new ThreadPoolExecutor(
                0,
                MOST_THREADS,
                10,
                TimeUnit.SECONDS,
                waiting,
                task -> {
                    Thread thread = new Thread(null, task, "ziti-background-" + count.incrementAndGet(), 0, false);
                    thread.setDaemon(true);
                    return thread;
                },
                (task, full) -> waiting.put(task));
    }

    /** A pool adds a thread only if its queue refuses a task. So this one refuses each task that no idle thread takes. */
    private static final class Handover extends LinkedTransferQueue<Runnable> {
        private static final long serialVersionUID = 1;

        @Override
        public boolean offer(Runnable task) {
            return tryTransfer(task);
        }
    }
}
