package io.zitipekko.actors.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ActorWatchdogTest {
    private final ActorTestKit kit = ActorTestKit.create();
    private final ActorRef<Runnable> part = kit.spawn(
            Behaviors.receiveMessage(work -> {
                work.run();
                return Behaviors.same();
            }),
            "circuits");
    private final ActorWatchdog watch = new ActorWatchdog(List.of(part));
    private CompletableFuture<Void> release = new CompletableFuture<>();

    @AfterEach
    void stop() {
        release.complete(null);
        kit.shutdownTestKit();
    }

    @Test
    void aPartThatTakesNoMessagesIsNamedWithItsThread() {
        block();

        check(ActorWatchdog.MAX_MISSED_CHECKS + 1);

        assertThat(watch.stuck()).isCompletedWithValue("circuits");
        assertThat(ActorWatchdog.busyThreads()).contains(ActorWatchdogTest.class.getName());
    }

    @Test
    void aPartThatIsSlowAgainAndAgainIsNotStuck() {
        for (int i = 0; i < 3; i++) {
            block();
            check(ActorWatchdog.MAX_MISSED_CHECKS);
            release.complete(null);
        }

        assertThat(watch.stuck()).isNotCompleted();
    }

    /** Returns when the part has taken all earlier messages, and waits in this one. */
    private void block() {
        CompletableFuture<Void> began = new CompletableFuture<>();
        CompletableFuture<Void> end = new CompletableFuture<>();
        release = end;
        part.tell(() -> {
            began.complete(null);
            end.join();
        });
        began.join();
    }

    private void check(int times) {
        for (int i = 0; i < times; i++) {
            watch.check();
        }
    }
}
