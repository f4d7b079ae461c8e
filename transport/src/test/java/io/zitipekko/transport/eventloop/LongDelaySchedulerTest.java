package io.zitipekko.transport.eventloop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Cancellable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;

class LongDelaySchedulerTest {
    private final ActorSystem system = ActorSystem.create(
            "long-delays", ConfigFactory.load(ConfigFactory.parseResourcesAnySyntax("ziti-transport")));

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
        LongDelayScheduler stopped = new LongDelayScheduler(system.settings().config(), system.log(), Thread::new);
        stopped.close();

        assertThatThrownBy(() -> stopped.scheduleOnce(Duration.ofSeconds(1), () -> {}, system.dispatcher()))
                .matches(refused -> LongDelayScheduler.isShutdown((RuntimeException) refused));
        assertThat(LongDelayScheduler.isShutdown(new IllegalStateException("a bug")))
                .isFalse();
    }

    @Test
    void aTaskThatSetsItsNextTimerAfterTheShutdownEndsQuietly() throws Exception {
        BlockingQueue<Runnable> due = new LinkedBlockingQueue<>();
        ExecutionContext later = ExecutionContext.fromExecutor(due::add);
        LongDelayScheduler scheduler = new LongDelayScheduler(system.settings().config(), system.log(), Thread::new);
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
    void aDelayOfSeveralPartsEndsOnceAndNotBeforeItsTime() throws Exception {
        FiniteDuration longest = new FiniteDuration(40, TimeUnit.MILLISECONDS);
        try (LongDelayScheduler scheduler =
                new LongDelayScheduler(system.settings().config(), system.log(), Thread::new, longest)) {
            CountDownLatch ran = new CountDownLatch(1);
            AtomicInteger times = new AtomicInteger();
            long start = System.nanoTime();

            scheduler.scheduleOnce(
                    new FiniteDuration(200, TimeUnit.MILLISECONDS),
                    () -> {
                        times.incrementAndGet();
                        ran.countDown();
                    },
                    system.dispatcher());

            assertThat(ran.await(30, TimeUnit.SECONDS)).isTrue();
            assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(Duration.ofMillis(200));
            assertThat(times).hasValue(1);
        }
    }
}
