package io.zitipekko.transport.thread;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.zitipekko.transport.eventloop.TicklessScheduler;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.LightArrayRevolverScheduler;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TimersTest {
    private static final Duration SOON = Duration.ofMillis(1);
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /** An application's actor system has Pekko's own scheduler. */
    @ParameterizedTest
    @ValueSource(classes = {TicklessScheduler.class, LightArrayRevolverScheduler.class})
    void timersEndWithTheirSystemAndNobodyWaitsForever(Class<?> scheduler) throws InterruptedException {
        ActorSystem system = ActorSystem.create(
                "timers", ConfigFactory.parseString("pekko.scheduler.implementation = " + scheduler.getName()));
        Timers timers = Timers.of(system);
        AtomicInteger runs = new AtomicInteger();
        CompletableFuture<Void> waiting;
        try {
            assertThat(timers.pause(SOON)).succeedsWithin(PATIENCE);
            timers.once(Duration.ofHours(1), runs::incrementAndGet);
            waiting = timers.pause(Duration.ofHours(1));
        } finally {
            system.terminate();
        }

        assertThat(waiting).failsWithin(PATIENCE);
        assertThat(timers.pause(SOON)).isCompletedExceptionally();
        timers.every(Duration.ZERO, SOON, runs::incrementAndGet);
        Timers.withoutSystem().pause(Duration.ofMillis(50)).join();
        assertThat(runs).hasValue(0);
    }

    @Test
    void aPeriodicTaskOutlivesAFailureAndEndsWhenCanceled() throws InterruptedException {
        AtomicInteger runs = new AtomicInteger();
        CountDownLatch second = new CountDownLatch(1);
        Semaphore goOn = new Semaphore(0);
        Timers.Timer timer = Timers.withoutSystem().every(SOON, SOON, () -> {
            if (runs.incrementAndGet() == 1) {
                throw new IllegalStateException("on purpose");
            }
            second.countDown();
            goOn.acquireUninterruptibly();
        });
        assertThat(second.await(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();

        timer.cancel();
        goOn.release(100);

        Timers.withoutSystem().pause(Duration.ofMillis(50)).join();
        assertThat(runs).hasValue(2);
    }
}
