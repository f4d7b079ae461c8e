package io.zitipekko.transport;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import org.apache.pekko.actor.ActorSystem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("any class that ends would report these exceptions")
final class UncaughtExceptionsTest {
    @Test
    void anExceptionOfAnyThreadIsReportedOnce() throws InterruptedException {
        Thread thread = new Thread(
                () -> {
                    throw new IllegalStateException("lost");
                },
                "worker");
        thread.start();
        thread.join();

        assertThatThrownBy(UncaughtExceptions::report).hasMessageContainingAll("'worker'", "lost");
        UncaughtExceptions.report();
    }

    @Test
    void soIsOneThatPekkoOnlyLogs() {
        ActorSystem system = ActorSystem.create(
                "careless", ConfigFactory.parseString("pekko.loggers = [org.apache.pekko.event.slf4j.Slf4jLogger]"));
        try {
            system.dispatcher().execute(() -> {
                Thread own = Thread.currentThread();
                own.getUncaughtExceptionHandler().uncaughtException(own, new IllegalStateException("lost"));
            });

            await().untilAsserted(() ->
                    assertThatThrownBy(UncaughtExceptions::report).hasMessageContainingAll("'careless-", "lost"));
        } finally {
            system.terminate();
            system.getWhenTerminated().toCompletableFuture().join();
        }
    }
}
