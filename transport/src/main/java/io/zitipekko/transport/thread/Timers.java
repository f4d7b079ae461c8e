package io.zitipekko.transport.thread;

import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Timers for code outside actors and stream stages, which have their own. Their tasks run in {@link Background}, and may
 * block for a short time. Thread-safe.
 */
public abstract sealed class Timers permits SystemTimers, ProcessTimers {
    /** The time after which a due task tries again, if too many others wait for a thread. */
    private static final Duration CROWDED_PAUSE = Duration.ofMillis(100);

    /** A task that waits for its time. */
    public interface Timer {
        /** No further run starts. One that has started goes on. */
        void cancel();
    }

    /** Timers on this system's scheduler. They end with the system, and later ones never run. */
    public static Timers of(ClassicActorSystemProvider system) {
        return new SystemTimers(system.classicSystem());
    }

    /** Timers for code that runs without an actor system. Their owner must cancel them. */
    public static Timers withoutSystem() {
        return new ProcessTimers();
    }

    /**
     * Runs one of the two tasks, unless the timer is canceled. Neither may block.
     *
     * @param ended runs if the actor system ends first
     */
    abstract Timer set(Duration delay, Runnable due, Runnable ended);

    /** Runs the task once. */
    public final Timer once(Duration delay, Runnable task) {
        return new Task(task, null, () -> {}).start(delay);
    }

    /** Runs the task again and again, with this pause between two runs. A run that throws is logged, and the next one follows. */
    public final Timer every(Duration first, Duration pause, Runnable task) {
        return new Task(task, pause, () -> {}).start(first);
    }

    /** Completes after this time. Fails if the actor system ends first, so that nobody waits forever. */
    public final CompletableFuture<Void> pause(Duration time) {
        CompletableFuture<Void> over = new CompletableFuture<>();
        new Task(
                        () -> over.complete(null),
                        null,
                        () -> over.completeExceptionally(new CancellationException("the actor system has ended")))
                .start(time);
        return over;
    }

    /** Runs each task once, after this delay. If somebody outside the node waits for the result, use {@link #pause}. */
    public final Executor after(Duration delay) {
        return task -> once(delay, task);
    }

    /** Like {@link #after}, but on the timer's own thread, so that many waiting requests start no threads. A task must never block. */
    public final Executor inlineAfter(Duration delay) {
        return task -> set(delay, task, () -> {});
    }

    private final class Task implements Timer {
        private final Runnable work;
        private final @Nullable Duration pause;
        private final Runnable ended;
        private volatile boolean canceled;
        private @Nullable Timer next;

        Task(Runnable work, @Nullable Duration pause, Runnable ended) {
            this.work = work;
            this.pause = pause;
            this.ended = ended;
        }

        synchronized Timer start(Duration delay) {
            if (!canceled) {
                next = set(delay, this::due, ended);
            }
            return this;
        }

        /** A timer has no caller who could handle a refusal, so it waits for room. */
        private void due() {
            if (!Background.offer(this::run)) {
                start(CROWDED_PAUSE);
            }
        }

        private void run() {
            if (canceled) {
                return;
            }
            if (pause == null) {
                work.run();
                return;
            }
            try {
                work.run();
            } catch (RuntimeException e) {
                LoggerFactory.getLogger(Timers.class).error("a periodic task failed, and will run again", e);
            }
            start(pause);
        }

        @Override
        public synchronized void cancel() {
            canceled = true;
            if (next != null) {
                next.cancel();
            }
        }
    }
}
