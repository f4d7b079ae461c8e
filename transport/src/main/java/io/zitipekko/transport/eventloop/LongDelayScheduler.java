package io.zitipekko.transport.eventloop;

import com.typesafe.config.Config;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.LightArrayRevolverScheduler;
import org.apache.pekko.actor.Scheduler;
import org.apache.pekko.actor.SchedulerException;
import org.apache.pekko.event.LoggingAdapter;
import org.jspecify.annotations.Nullable;
import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;

/**
 * A scheduler for delays of any length. Pekko's own scheduler refuses delays above 248 days, because it counts ticks in
 * an {@code int}; timers for sessions or certificates would fail. {@code ziti-transport.conf} names this class, so all
 * timers of a node use it. A task that sets its next timer while the actor system terminates ends without an error.
 */
public final class LongDelayScheduler extends LightArrayRevolverScheduler {
    /** Half of the longest delay that Pekko accepts with its default tick. */
    private static final FiniteDuration LONGEST = new FiniteDuration(124, TimeUnit.DAYS);

    private final FiniteDuration longest;

    /** Called by Pekko. */
    public LongDelayScheduler(Config config, LoggingAdapter log, ThreadFactory threads) {
        this(config, log, threads, LONGEST);
    }

    LongDelayScheduler(Config config, LoggingAdapter log, ThreadFactory threads, FiniteDuration longest) {
        super(config, log, threads);
        this.longest = longest;
    }

    /** Whether a timer was refused because its actor system is terminating. */
    public static boolean isShutdown(RuntimeException failure) {
        return failure.getCause() instanceof SchedulerException;
    }

    @Override
    public Cancellable scheduleOnce(FiniteDuration delay, Runnable task, ExecutionContext executor) {
        if (!isTooLong(delay)) {
            return super.scheduleOnce(delay, untilShutdown(task), executor);
        }
        LongDelay wait = new LongDelay(untilShutdown(task), executor);
        wait.next(delay);
        return wait;
    }

    /** An interval above the longest delay is shortened to it. */
    @Override
    public Cancellable scheduleWithFixedDelay(
            FiniteDuration initialDelay, FiniteDuration delay, Runnable task, ExecutionContext executor) {
        return super.scheduleWithFixedDelay(bounded(initialDelay), bounded(delay), task, executor);
    }

    /**
     * Shortens intervals like
     * {@link #scheduleWithFixedDelay(FiniteDuration, FiniteDuration, Runnable, ExecutionContext)}.
     */
    @Override
    @SuppressWarnings("deprecation") // Pekko builds fixed rates on it.
    public Cancellable schedule(
            FiniteDuration initialDelay, FiniteDuration interval, Runnable task, ExecutionContext executor) {
        return super.schedule(bounded(initialDelay), bounded(interval), untilShutdown(task), executor);
    }

    /** A task may already wait for a thread when the scheduler stops. Pekko would log its refused timer as an error. */
    private static Runnable untilShutdown(Runnable task) {
        if (task instanceof Scheduler.TaskRunOnClose) {
            // Pekko finds these by their type.
            return task;
        }
        return () -> {
            try {
                task.run();
            } catch (RuntimeException e) {
                if (!isShutdown(e)) {
                    throw e;
                }
            }
        };
    }

    private boolean isTooLong(FiniteDuration delay) {
        return delay.toNanos() > longest.toNanos();
    }

    private FiniteDuration bounded(FiniteDuration delay) {
        return isTooLong(delay) ? longest : delay;
    }

    /** Splits a long delay into parts. Each part schedules the next one. */
    private final class LongDelay implements Cancellable {
        private final Runnable task;
        private final ExecutionContext executor;
        private @Nullable Cancellable part;
        private boolean cancelled;

        LongDelay(Runnable task, ExecutionContext executor) {
            this.task = task;
            this.executor = executor;
        }

        synchronized void next(FiniteDuration left) {
            if (cancelled) {
                return;
            }
            part = isTooLong(left)
                    ? LongDelayScheduler.super.scheduleOnce(
                            longest,
                            () -> next(new FiniteDuration(left.toNanos() - longest.toNanos(), TimeUnit.NANOSECONDS)),
                            executor)
                    : LongDelayScheduler.super.scheduleOnce(left, task, executor);
        }

        @Override
        public synchronized boolean cancel() {
            boolean first = !cancelled;
            cancelled = true;
            return part != null && part.cancel() && first;
        }

        @Override
        public synchronized boolean isCancelled() {
            return cancelled;
        }
    }
}
