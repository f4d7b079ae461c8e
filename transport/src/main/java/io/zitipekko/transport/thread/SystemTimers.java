package io.zitipekko.transport.thread;

import java.time.Duration;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.Scheduler;
import org.apache.pekko.actor.SchedulerException;
import scala.concurrent.ExecutionContext;

/** Timers on an actor system's scheduler. */
final class SystemTimers extends Timers {
    private final Scheduler scheduler;

    SystemTimers(ActorSystem system) {
        this.scheduler = system.scheduler();
    }

    @Override
    Timer set(Duration delay, Runnable due, Runnable ended) {
        Alarm alarm = new Alarm(due, ended);
        try {
            Cancellable timer = scheduler.scheduleOnce(delay, alarm, ExecutionContext.fromExecutor(alarm));
            return timer::cancel;
        } catch (IllegalStateException e) {
            if (!(e.getCause() instanceof SchedulerException)) {
                throw e;
            }
            ended.run();
            return () -> {};
        }
    }

    /**
     * A task that is due goes to its executor, whereas a scheduler that closes runs it directly. This executor uses the scheduler's own thread,
     * which saves a thread switch.
     */
    private static final class Alarm implements Scheduler.TaskRunOnClose, Executor {
        private final Runnable due;
        private Runnable outcome;

        Alarm(Runnable due, Runnable ended) {
            this.due = due;
            this.outcome = ended;
        }

        @Override
        public void execute(Runnable wrapped) {
            outcome = due;
            wrapped.run();
        }

        @Override
        public void run() {
            outcome.run();
        }
    }
}
