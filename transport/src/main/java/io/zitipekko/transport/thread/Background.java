package io.zitipekko.transport.thread;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.LoggerFactory;

/**
 * Runs short blocking work in place of the JDK's common pool. On two cores, that pool has one thread, which the SDK would share
 * with its application. Thread-safe.
 *
 * <p>Its threads are platform threads. A call to a disk or to native code would hold one of the few carriers of virtual threads, which
 * the SDK also shares with its application.
 *
 * <p>Threads and waiting tasks are bounded. A full pool refuses a task. It neither blocks the caller nor runs the task there, because the
 * caller may be an event loop, or hold a lock that the task needs. For the same reason, a task of which there can be many must not wait for
 * another one.
 */
public final class Background {
    static final int MAX_THREADS = 64;
    static final int MAX_WAITING = 20_000;

    private static final AtomicInteger WAITING = new AtomicInteger();
    private static final AtomicBoolean REFUSING = new AtomicBoolean();

    /**
     * A task waits only if all threads are busy. If too many wait, it is refused with a {@link RejectedExecutionException}. Unused threads end
     * after some seconds, so nothing needs to close them.
     */
    public static final Executor THREADS = pool();

    private Background() {}

    /** Runs each task after this delay, and nothing cancels it. With an actor system at hand, use {@link Timers#of}. */
    public static Executor after(Duration delay) {
        return Timers.withoutSystem().after(delay);
    }

    /** Takes a task that could also come later. Such tasks leave half of the room to the others. */
    static boolean offer(Runnable task) {
        if (WAITING.get() >= MAX_WAITING / 2) {
            return false;
        }
        try {
            THREADS.execute(task);
            return true;
        } catch (RejectedExecutionException full) {
            return false;
        }
    }

    private static Executor pool() {
        AtomicInteger count = new AtomicInteger();
        Handover waiting = new Handover();
        return new ThreadPoolExecutor(
                0,
                MAX_THREADS,
                10,
                TimeUnit.SECONDS,
                waiting,
                task -> {
                    Thread thread = new Thread(null, task, "ziti-background-" + count.incrementAndGet(), 0, false);
                    thread.setDaemon(true);
                    return thread;
                },
                (task, _) -> waiting.put(counted(task)));
    }

    private static Runnable counted(Runnable task) {
        if (WAITING.incrementAndGet() > MAX_WAITING) {
            WAITING.decrementAndGet();
            String reason = "this process is overloaded: " + MAX_WAITING + " tasks wait for its " + MAX_THREADS
                    + " background threads, so further ones are refused. Check whether a disk hangs";
            // A future turns the exception into its result, which nobody may read.
            if (REFUSING.compareAndSet(false, true)) {
                LoggerFactory.getLogger(Background.class).error(reason);
            }
            throw new RejectedExecutionException(reason);
        }
        return () -> {
            if (WAITING.decrementAndGet() == 0) {
                REFUSING.set(false);
            }
            task.run();
        };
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
