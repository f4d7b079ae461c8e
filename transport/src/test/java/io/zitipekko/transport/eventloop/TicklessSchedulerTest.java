package io.zitipekko.transport.eventloop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.Scheduler;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import scala.concurrent.ExecutionContext;
import scala.runtime.BoxedUnit;

class TicklessSchedulerTest {
    private static final ExecutionContext SAME_THREAD = ExecutionContext.fromExecutor(Runnable::run);

    private final ActorSystem system =
            ActorSystem.create("timers", ConfigFactory.load(ConfigFactory.parseResourcesAnySyntax("ziti-transport")));

    @AfterEach
    void stop() throws Exception {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().get(30, TimeUnit.SECONDS);
    }

    @Test
    void everyTimerOfANodeMayBeSetForYears() {
        Duration years = Duration.ofDays(10 * 365);

        Cancellable once = system.scheduler().scheduleOnce(years, () -> {}, system.dispatcher());
        Cancellable repeated = system.scheduler().scheduleWithFixedDelay(years, years, () -> {}, system.dispatcher());
        Cancellable rate = system.scheduler().scheduleAtFixedRate(years, years, () -> {}, system.dispatcher());

        assertThat(once.cancel()).isTrue();
        assertThat(once.isCancelled()).isTrue();
        assertThat(once.cancel()).isFalse();
        assertThat(repeated.cancel()).isTrue();
        assertThat(rate.cancel()).isTrue();
    }

    @Test
    void aTimerAfterTheShutdownIsToldFromOtherFailures() {
        TicklessScheduler stopped = new TicklessScheduler(system.settings().config(), system.log(), Thread::new);
        stopped.close();

        assertThatThrownBy(() -> stopped.scheduleOnce(Duration.ofSeconds(1), () -> {}, system.dispatcher()))
                .matches(refused -> TicklessScheduler.isShutdown((RuntimeException) refused));
        assertThat(TicklessScheduler.isShutdown(new IllegalStateException("a bug")))
                .isFalse();
    }

    @Test
    void aTaskThatSetsItsNextTimerAfterTheShutdownEndsQuietly() throws Exception {
        BlockingQueue<Runnable> due = new LinkedBlockingQueue<>();
        ExecutionContext later = ExecutionContext.fromExecutor(due::add);
        TicklessScheduler scheduler = new TicklessScheduler(system.settings().config(), system.log(), Thread::new);
        Runnable again = () -> scheduler.scheduleOnce(Duration.ofSeconds(1), () -> {}, later);
        scheduler.scheduleOnce(Duration.ZERO, again, later);
        scheduler.scheduleAtFixedRate(Duration.ZERO, Duration.ofDays(1), again, later);
        scheduler.scheduleWithFixedDelay(Duration.ZERO, Duration.ofDays(1), again, later);
        scheduler.scheduleOnce(Duration.ZERO, () -> Integer.parseInt("a bug"), later);
        scheduler.close();

        for (int i = 0; i < 3; i++) {
            assertThatCode(due.take()::run).doesNotThrowAnyException();
        }
        assertThatThrownBy(due.take()::run).isInstanceOf(NumberFormatException.class);
    }

    @Test
    void timersRunInTheOrderOfTheirTimesAndNeverEarly() throws Exception {
        BlockingQueue<String> ran = new LinkedBlockingQueue<>();
        system.scheduler().scheduleOnce(Duration.ofDays(1), () -> ran.add("tomorrow"), SAME_THREAD);
        long start = System.nanoTime();

        system.scheduler().scheduleOnce(Duration.ofMillis(50), () -> ran.add("first"), SAME_THREAD);
        system.scheduler().scheduleOnce(Duration.ofMillis(50), () -> ran.add("second"), SAME_THREAD);

        assertThat(ran.poll(30, TimeUnit.SECONDS)).isEqualTo("first");
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(Duration.ofMillis(50));
        assertThat(ran.poll(30, TimeUnit.SECONDS)).isEqualTo("second");
        assertThat(ran).isEmpty();
    }

    @Test
    void aCancelledTimerDoesNotRunAndOneThatHasRunCannotBeCancelled() throws Exception {
        BlockingQueue<String> ran = new LinkedBlockingQueue<>();
        CompletableFuture<Cancellable> kept = new CompletableFuture<>();
        // In the scheduler's thread, so that nothing runs before the cancellation.
        Runnable setBoth = () -> {
            system.scheduler()
                    .scheduleOnce(Duration.ofMillis(1), () -> ran.add("cancelled"), SAME_THREAD)
                    .cancel();
            kept.complete(system.scheduler().scheduleOnce(Duration.ofMillis(20), () -> ran.add("kept"), SAME_THREAD));
        };
        system.scheduler().scheduleOnce(Duration.ofMillis(1), setBoth, SAME_THREAD);

        assertThat(ran.poll(30, TimeUnit.SECONDS)).isEqualTo("kept");
        assertThat(kept.get().cancel()).isFalse();
        assertThat(kept.get().isCancelled()).isFalse();
    }

    @Test
    void aTaskThatThrowsIsReportedAndStopsNoOther() throws Exception {
        CompletableFuture<Throwable> reported = new CompletableFuture<>();
        ExecutionContext reporting = ExecutionContext.fromExecutor(Runnable::run, failure -> {
            reported.complete(failure);
            return BoxedUnit.UNIT;
        });
        CountDownLatch later = new CountDownLatch(1);

        system.scheduler().scheduleOnce(Duration.ofMillis(1), () -> Integer.parseInt("a bug"), reporting);
        system.scheduler().scheduleOnce(Duration.ofMillis(1), later::countDown, SAME_THREAD);

        assertThat(later.await(30, TimeUnit.SECONDS)).isTrue();
        assertThat(reported.get()).isInstanceOf(NumberFormatException.class);
    }

    @Test
    void aFixedRateRepeatsUntilItIsCancelled() throws Exception {
        BlockingQueue<Runnable> due = new LinkedBlockingQueue<>();
        AtomicInteger times = new AtomicInteger();
        long start = System.nanoTime();
        Cancellable rate = system.scheduler()
                .scheduleAtFixedRate(
                        Duration.ZERO,
                        Duration.ofMillis(20),
                        times::incrementAndGet,
                        ExecutionContext.fromExecutor(due::add));

        for (int i = 0; i < 3; i++) {
            due.take().run();
        }
        Runnable fourth = due.take();
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(Duration.ofMillis(60));
        assertThat(rate.cancel()).isTrue();
        fourth.run();

        assertThat(times).hasValue(3);
        assertThatThrownBy(() ->
                        system.scheduler().scheduleWithFixedDelay(Duration.ZERO, Duration.ZERO, () -> {}, SAME_THREAD))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void theThreadSleepsWhileNoTimerIsDue() throws Exception {
        CompletableFuture<Long> before = new CompletableFuture<>();
        CompletableFuture<Long> after = new CompletableFuture<>();
        try (TicklessScheduler scheduler =
                new TicklessScheduler(system.settings().config(), system.log(), Thread::new)) {
            scheduler.scheduleOnce(Duration.ofMillis(1), () -> before.complete(sleepsOfThisThread()), SAME_THREAD);
            scheduler.scheduleOnce(Duration.ofMillis(200), () -> after.complete(sleepsOfThisThread()), SAME_THREAD);

            assertThat(after.get(30, TimeUnit.SECONDS) - before.get()).isLessThan(5);
        }
    }

    @Test
    void closingRunsOnlyTheTasksThatAskForItAndEndsTheThread() throws Exception {
        CompletableFuture<Thread> thread = new CompletableFuture<>();
        List<String> ran = new ArrayList<>();
        TicklessScheduler scheduler = new TicklessScheduler(system.settings().config(), system.log(), task -> {
            thread.complete(new Thread(task));
            return thread.join();
        });
        scheduler.scheduleOnce(Duration.ofDays(1), () -> ran.add("plain"), SAME_THREAD);
        scheduler.scheduleOnce(Duration.ofDays(1), (Scheduler.TaskRunOnClose) () -> ran.add("on close"), SAME_THREAD);

        scheduler.close();
        thread.get().join(30_000);

        assertThat(ran).containsExactly("on close");
        assertThat(thread.get().isAlive()).isFalse();
    }

    private static long sleepsOfThisThread() {
        return ManagementFactory.getThreadMXBean()
                .getThreadInfo(Thread.currentThread().getId())
                .getWaitedCount();
    }
}
