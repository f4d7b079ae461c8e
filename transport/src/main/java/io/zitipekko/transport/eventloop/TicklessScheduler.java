package io.zitipekko.transport.eventloop;

import com.typesafe.config.Config;
import java.io.Closeable;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.apache.pekko.actor.AbstractScheduler;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.Scheduler;
import org.apache.pekko.actor.SchedulerException;
import org.apache.pekko.actor.SchedulerTask;
import org.apache.pekko.event.LoggingAdapter;
import org.jspecify.annotations.Nullable;
import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;
import scala.util.control.NonFatal;

/**
 * The scheduler of a node's actor system, named in {@code ziti-transport.conf}. Its thread sleeps until the next timer is
 * due. Pekko's own scheduler wakes 100 times a second, and refuses the delays above 248 days that sessions and
 * certificates need. Timers are rounded up to {@code pekko.scheduler.tick-duration}, so that many share one wakeup.
 * Thread-safe.
 */
public final class TicklessScheduler extends AbstractScheduler implements Closeable {
    /** 146 years. Longer delays would overflow. */
    private static final long MAX_NANOS = Long.MAX_VALUE / 2;

    private final long origin = System.nanoTime();
    private final long tickNanos;
    private final LoggingAdapter log;
    private final Thread thread;

    /** Also the lock for the fields below, and for those of the timers. */
    private final NavigableSet<Timer> timers = new TreeSet<>();

    private long timersSet;
    /** The end of the thread's sleep. A cancelled timer does not move it, so most new timeouts wake nobody. */
    private long wakeAt;

    private boolean closed;

    /** Called by Pekko. */
    public TicklessScheduler(Config config, LoggingAdapter log, ThreadFactory threads) {
        this.tickNanos = Math.max(1, config.getDuration("pekko.scheduler.tick-duration", TimeUnit.NANOSECONDS));
        this.log = log;
        this.thread = threads.newThread(this::run);
        thread.start();
    }

    /** Whether a timer was refused because its actor system is terminating. */
    public static boolean isShutdown(RuntimeException failure) {
        return failure.getCause() instanceof SchedulerException;
    }

    @Override
    public double maxFrequency() {
        return (double) TimeUnit.SECONDS.toNanos(1) / tickNanos;
    }

    @Override
    public Cancellable scheduleOnce(FiniteDuration delay, Runnable task, ExecutionContext executor) {
        return set(nanos(delay), task, executor);
    }

    @Override
    public Cancellable scheduleWithFixedDelay(
            FiniteDuration initialDelay, FiniteDuration delay, Runnable task, ExecutionContext executor) {
        return super.scheduleWithFixedDelay(initialDelay, positive(delay), task, executor);
    }

    @Override
    @SuppressWarnings("deprecation") // Pekko builds fixed rates on it.
    public Cancellable schedule(
            FiniteDuration initialDelay, FiniteDuration interval, Runnable task, ExecutionContext executor) {
        FixedRate rate = new FixedRate(nanos(positive(interval)), task, executor);
        rate.start(nanos(initialDelay));
        return rate;
    }

    /** Drops all timers, except those that Pekko needs for its shutdown. These run now. */
    @Override
    public void close() {
        List<Timer> left;
        synchronized (timers) {
            closed = true;
            left = new ArrayList<>(timers);
            timers.clear();
        }
        LockSupport.unpark(thread);
        for (Timer timer : left) {
            if (timer.task instanceof Scheduler.TaskRunOnClose) {
                try {
                    timer.run();
                } catch (RuntimeException e) {
                    log.error(e, "a timer's task failed during the shutdown");
                }
            }
        }
    }

    private Timer set(long delayNanos, Runnable task, ExecutionContext executor) {
        Timer timer;
        boolean sooner = false;
        synchronized (timers) {
            if (closed) {
                // Pekko knows this case by these two types.
                SchedulerException cause = new SchedulerException("cannot enqueue after timer shutdown");
                throw new IllegalStateException(cause.getMessage(), cause);
            }
            long due = (now() + delayNanos + tickNanos - 1) / tickNanos * tickNanos;
            timer = new Timer(due, timersSet++, task, executor);
            if (delayNanos > 0) {
                timers.add(timer);
                sooner = due < wakeAt;
                wakeAt = Math.min(wakeAt, due);
            }
        }
        if (delayNanos <= 0) {
            executor.execute(timer);
        } else if (sooner) {
            LockSupport.unpark(thread);
        }
        return timer;
    }

    private void run() {
        for (Timer due = awaitNext(); due != null; due = awaitNext()) {
            try {
                due.executor.execute(due);
            } catch (RuntimeException | Error e) {
                if (!NonFatal.apply(e)) {
                    throw e;
                }
                due.executor.reportFailure(e);
            }
        }
    }

    /** Null when this scheduler is closed. */
    private @Nullable Timer awaitNext() {
        while (true) {
            long sleep;
            synchronized (timers) {
                if (closed) {
                    return null;
                }
                long now = now();
                long next = timers.isEmpty() ? Long.MAX_VALUE : timers.first().due;
                if (next <= now) {
                    return timers.pollFirst();
                }
                if (wakeAt <= now) {
                    wakeAt = next;
                }
                sleep = wakeAt - now;
            }
            // A task in this thread may have left the flag set, which would end every sleep at once.
            Thread.interrupted();
            LockSupport.parkNanos(this, sleep);
        }
    }

    private long now() {
        return System.nanoTime() - origin;
    }

    private static long nanos(FiniteDuration delay) {
        return Math.min(delay.toNanos(), MAX_NANOS);
    }

    private static FiniteDuration positive(FiniteDuration interval) {
        if (interval.length() <= 0) {
            throw new IllegalArgumentException("interval of a timer: " + interval + " (expected: > 0)");
        }
        return interval;
    }

    /** One run of a task. Timers of the same tick run in the order in which they were set. */
    private final class Timer implements Cancellable, Runnable, Comparable<Timer> {
        private final long due;
        private final long number;
        private final Runnable task;
        private final ExecutionContext executor;
        private volatile boolean cancelled;

        Timer(long due, long number, Runnable task, ExecutionContext executor) {
            this.due = due;
            this.number = number;
            this.task = task;
            this.executor = executor;
        }

        /** A task may already wait for a thread when the scheduler closes. Pekko would log its refused timer as an error. */
        @Override
        public void run() {
            try {
                task.run();
            } catch (RuntimeException e) {
                // With the bare exception Pekko ends the timer of an actor that has stopped.
                if (!isShutdown(e) && !(e instanceof SchedulerException)) {
                    throw e;
                }
            }
        }

        @Override
        public boolean cancel() {
            synchronized (timers) {
                if (!timers.remove(this)) {
                    return false;
                }
                cancelled = true;
            }
            if (task instanceof SchedulerTask listening) {
                listening.cancelled();
            }
            return true;
        }

        @Override
        public boolean isCancelled() {
            return cancelled;
        }

        @Override
        public int compareTo(Timer other) {
            return due == other.due ? Long.compare(number, other.number) : Long.compare(due, other.due);
        }
    }

    /** Sets the next timer after each run, so runs never overlap, and a task that throws is not repeated. */
    private final class FixedRate implements Cancellable, Runnable {
        private final long intervalNanos;
        private final Runnable task;
        private final ExecutionContext executor;
        private final AtomicBoolean cancelled = new AtomicBoolean();
        private volatile long due;
        private @Nullable Timer next;

        FixedRate(long intervalNanos, Runnable task, ExecutionContext executor) {
            this.intervalNanos = intervalNanos;
            this.task = task;
            this.executor = executor;
        }

        void start(long delayNanos) {
            due = now() + Math.max(0, delayNanos);
            remember(set(delayNanos, this, executor));
        }

        @Override
        public void run() {
            if (!cancelled.get()) {
                task.run();
                long following = due + intervalNanos;
                due = following;
                remember(set(Math.max(1, following - now()), this, executor));
            }
        }

        /** The run may come before this call, and set a later timer. */
        private synchronized void remember(Timer timer) {
            if (cancelled.get()) {
                timer.cancel();
            } else if (next == null || next.number < timer.number) {
                next = timer;
            }
        }

        @Override
        public synchronized boolean cancel() {
            if (next != null) {
                next.cancel();
            }
            return cancelled.compareAndSet(false, true);
        }

        @Override
        public boolean isCancelled() {
            return cancelled.get();
        }
    }
}
