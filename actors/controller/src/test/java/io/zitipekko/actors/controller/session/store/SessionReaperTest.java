package io.zitipekko.actors.controller.session.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.type.ApiSessions;
import io.zitipekko.actors.model.writer.InMemoryModel;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.ManualTime;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SessionReaperTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(30);
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final ApiSessionId SESSION = new ApiSessionId("session");

    private final ActorTestKit kit = ActorTestKit.create(ManualTime.config());
    private final ManualTime time = ManualTime.get(kit.system());
    private final InMemoryModel model = InMemoryModel.create();
    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.parse("2030-01-01T00:00:00Z"));
    private final AtomicInteger readings = new AtomicInteger();
    private final ActivityTable activity = new ActivityTable(now::get);

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    @Test
    void aStepOfTheClockEndsNoSession() {
        start();

        now.updateAndGet(at -> at.plus(Duration.ofHours(2)));
        sweep();
        sweep();
        assertThat(model.view().get(ApiSessions.TYPE, SESSION)).isPresent();

        minutes(29);
        assertThat(model.view().get(ApiSessions.TYPE, SESSION))
                .as("it has its whole time again")
                .isPresent();
        minutes(2);
        Awaitility.await()
                .until(() -> model.view().get(ApiSessions.TYPE, SESSION).isEmpty());
    }

    @Test
    void aUseAtAnotherControllerCountsAlthoughItIsReportedLater() {
        start();
        Instant used = now.get().plus(TIMEOUT).minusSeconds(1);

        minutes(30);
        now.updateAndGet(at -> at.plusSeconds(20));
        sweep();
        sweep();
        activity.used(SESSION, used.toEpochMilli());
        minutes(5);

        assertThat(model.view().get(ApiSessions.TYPE, SESSION)).isPresent();
    }

    private void start() {
        model.propose(new Proposal(
                        List.of(
                                Samples.put(Samples.identity("client")),
                                Samples.put(Samples.password("password", "client", "client")),
                                Samples.put(ApiSessions.TYPE, Samples.apiSession("session", "client", "password"))),
                        Proposal.Author.CONTROLLER))
                .toCompletableFuture()
                .join();
        kit.spawn(SessionReaper.create(model, activity, TIMEOUT, () -> {
            readings.incrementAndGet();
            return now.get();
        }));
        sweep();
    }

    private void minutes(int count) {
        for (int i = 0; i < count; i++) {
            now.updateAndGet(at -> at.plus(MINUTE));
            sweep();
        }
    }

    /** Lets the keeper check its sessions. It may still be deleting one of them until the next sweep. */
    private void sweep() {
        int before = readings.get();
        time.timePasses(MINUTE);
        Awaitility.await().pollInterval(Duration.ofMillis(2)).until(() -> readings.get() > before);
    }
}
