package io.zitipekko.transport.thread;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("it blocks threads that all tests share")
final class BackgroundTest {
    private final Semaphore blocked = new Semaphore(0);

    @AfterEach
    void releaseAllThreads() {
        blocked.release(Integer.MAX_VALUE / 2);
    }

    @Test
    void aTimerFiresWhileOtherTasksBlock() throws InterruptedException {
        for (int i = 0; i < ForkJoinPool.getCommonPoolParallelism(); i++) {
            ForkJoinPool.commonPool().execute(blocked::acquireUninterruptibly);
        }
        Background.THREADS.execute(blocked::acquireUninterruptibly);
        CountDownLatch fired = new CountDownLatch(1);

        Background.after(Duration.ofMillis(1)).execute(fired::countDown);

        assertTrue(fired.await(10, TimeUnit.SECONDS));
    }

    @Test
    void aTaskBeyondTheLastThreadWaitsForOne() throws Exception {
        CountDownLatch running = new CountDownLatch(Background.MAX_THREADS);
        for (int i = 0; i < Background.MAX_THREADS; i++) {
            Background.THREADS.execute(() -> {
                running.countDown();
                blocked.acquireUninterruptibly();
            });
        }
        assertTrue(running.await(10, TimeUnit.SECONDS));
        CountDownLatch ran = new CountDownLatch(1);

        Background.THREADS.execute(ran::countDown);

        assertFalse(ran.await(100, TimeUnit.MILLISECONDS));
        blocked.release();
        assertTrue(ran.await(10, TimeUnit.SECONDS));
    }

    @Test
    void aFullPoolRefusesATaskAndLosesNeitherAnAcceptedOneNorATimer() throws InterruptedException {
        CountDownLatch running = new CountDownLatch(Background.MAX_THREADS);
        for (int i = 0; i < Background.MAX_THREADS; i++) {
            Background.THREADS.execute(() -> {
                running.countDown();
                blocked.acquireUninterruptibly();
            });
        }
        assertTrue(running.await(10, TimeUnit.SECONDS));
        CountDownLatch accepted = new CountDownLatch(Background.MAX_WAITING);
        for (int i = 0; i < Background.MAX_WAITING; i++) {
            Background.THREADS.execute(accepted::countDown);
        }
        CountDownLatch fired = new CountDownLatch(1);

        assertThrows(RejectedExecutionException.class, () -> Background.THREADS.execute(() -> {}));
        Background.after(Duration.ZERO).execute(fired::countDown);

        assertFalse(fired.await(100, TimeUnit.MILLISECONDS));
        blocked.release(Background.MAX_THREADS);
        assertTrue(accepted.await(10, TimeUnit.SECONDS));
        assertTrue(fired.await(10, TimeUnit.SECONDS));
    }

    @Test
    void theThreadsDoNotKeepTheJvmAlive() throws Exception {
        assertTrue(CompletableFuture.supplyAsync(() -> Thread.currentThread().isDaemon(), Background.THREADS)
                .get(10, TimeUnit.SECONDS));
    }
}
