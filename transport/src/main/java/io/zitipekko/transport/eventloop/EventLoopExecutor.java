package io.zitipekko.transport.eventloop;

import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import scala.util.control.NonFatal;

/**
 * Runs each task on the thread that submits it, one after the other, instead of waking another thread.
 *
 * <pre>
 *   selector thread ---execute---> runs now; what it submits meanwhile queues behind it   (trampoline)
 *   any other thread --execute---> fallback thread, which trampolines likewise
 *   after max-run tasks or max-time: the rest of the queue ------------> fallback threads
 *   after max-time in one selection: the tasks of further sockets -----> fallback threads
 * </pre>
 *
 * The last two rules let a busy selector return to its sockets, and put the other processors to work. Like any executor, this one does not promise an order of
 * tasks; Pekko itself makes sure that an actor runs on one thread at a time. Tasks must not block.
 *
 * <p>When a task throws, the thread's uncaught-exception handler, which is that of the actor system, receives the
 * exception and the loop continues. A fatal error is thrown on, after the fallback threads have received the remaining
 * tasks.
 */
final class EventLoopExecutor extends AbstractExecutorService {
    private static final long IDLE_SECONDS = 60;
    private static final ThreadLocal<@Nullable LongSupplier> SELECTS = new ThreadLocal<>();

    private final ThreadPoolExecutor fallback;
    private final int maxRun;
    private final long maxNanos;
    private final ThreadLocal<Loop> loops = ThreadLocal.withInitial(Loop::ofCurrentThread);

    EventLoopExecutor(ThreadFactory threads, EventLoopSettings settings) {
        fallback = new ThreadPoolExecutor(
                settings.fallbackThreads(),
                settings.fallbackThreads(),
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                threads);
        fallback.allowCoreThreadTimeOut(true);
        maxRun = settings.maxRun();
        maxNanos = settings.maxTime().toNanos();
    }

    /**
     * From now on the calling thread runs the tasks that it submits, to any event loop.
     *
     * @param busyNanos the time that it has spent on other sockets since its last selection
     */
    static void adoptCurrentThread(LongSupplier busyNanos) {
        SELECTS.set(busyNanos);
    }

    @Override
    public void execute(Runnable task) {
        Loop loop = loops.get();
        if (loop.running) {
            loop.queue.add(task);
        } else if (loop.busyNanos != null && loop.busyNanos.getAsLong() < maxNanos) {
            if (fallback.isShutdown()) {
                throw new RejectedExecutionException("event loop is shut down");
            }
            run(loop, task);
        } else {
            fallback.execute(() -> run(loops.get(), task));
        }
    }

    private void run(Loop loop, Runnable first) {
        loop.running = true;
        long start = System.nanoTime();
        int done = 0;
        @Nullable Runnable task = first;
        try {
            while (task != null) {
                runReporting(task);
                done++;
                if (!loop.queue.isEmpty() && (done >= maxRun || System.nanoTime() - start >= maxNanos)) {
                    return;
                }
                task = loop.queue.poll();
            }
        } finally {
            loop.running = false;
            handOver(loop);
        }
    }

    /** Passes the remaining tasks one by one to the fallback threads, so that all of these can share the work. */
    private void handOver(Loop loop) {
        Runnable task;
        while ((task = loop.queue.poll()) != null) {
            Runnable left = task;
            fallback.execute(() -> run(loops.get(), left));
        }
    }

    private static void runReporting(Runnable task) {
        try {
            task.run();
        } catch (Throwable failure) {
            // A mailbox throws InterruptedException if its actor has left the flag set. That must not end a selector.
            if (!NonFatal.apply(failure) && !(failure instanceof InterruptedException)) {
                throw failure;
            }
            Thread thread = Thread.currentThread();
            thread.getUncaughtExceptionHandler().uncaughtException(thread, failure);
        }
    }

    @Override
    public void shutdown() {
        fallback.shutdown();
    }

    @Override
    public List<Runnable> shutdownNow() {
        return fallback.shutdownNow();
    }

    @Override
    public boolean isShutdown() {
        return fallback.isShutdown();
    }

    @Override
    public boolean isTerminated() {
        return fallback.isTerminated();
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
        return fallback.awaitTermination(timeout, unit);
    }

    /** The state of one thread for one executor. Only that thread uses it. */
    private static final class Loop {
        /** Null unless it is a selector's thread. */
        final @Nullable LongSupplier busyNanos;

        final ArrayDeque<Runnable> queue = new ArrayDeque<>();
        boolean running;

        private Loop(@Nullable LongSupplier busyNanos) {
            this.busyNanos = busyNanos;
        }

        static Loop ofCurrentThread() {
            return new Loop(SELECTS.get());
        }
    }
}
