package io.zitipekko.transport.xgress.end;

import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The clock and timer of circuit ends. All ends of a process share one. An idle circuit has no task scheduled. */
public interface CircuitTimer {
    /** Monotonic nanoseconds. */
    long nanoTime();

    /** Unix milliseconds, for the stamps in messages. */
    long epochMillis();

    /** Runs {@code task} once after the delay, on any thread. The task is short and does not block. */
    Scheduled schedule(long delayNanos, Runnable task);

    /** A scheduled task. */
    interface Scheduled {
        /** Cancels the task if it has not started. */
        void cancel();
    }

    /**
     * Creates an executor for {@link #on}: one daemon thread with this name, which runs while there are tasks. After its
     * shutdown it drops tasks, because some circuits may end later.
     */
    static ScheduledExecutorService thread(String name) {
        ScheduledThreadPoolExecutor executor = new ScheduledThreadPoolExecutor(1, task -> {
            Thread t = new Thread(task, name);
            t.setDaemon(true);
            return t;
        });
        executor.setKeepAliveTime(10, TimeUnit.SECONDS);
        executor.allowCoreThreadTimeOut(true);
        executor.setRemoveOnCancelPolicy(true);
        executor.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
        return executor;
    }

    /**
     * The real clock, with tasks on {@code executor}. One thread is enough. Its remove-on-cancel policy should be on.
     */
    static CircuitTimer on(ScheduledExecutorService executor) {
        return new CircuitTimer() {
            @Override
            public long nanoTime() {
                return System.nanoTime();
            }

            @Override
            public long epochMillis() {
                return System.currentTimeMillis();
            }

            @Override
            public Scheduled schedule(long delayNanos, Runnable task) {
                Future<?> scheduled = executor.schedule(task, delayNanos, TimeUnit.NANOSECONDS);
                return () -> scheduled.cancel(false);
            }
        };
    }
}
