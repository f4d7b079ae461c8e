package io.zitipekko.actors.controller.cleanup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.ApiSessions;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.writer.InMemoryModel;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class LockoutKeeperTest {
    private static final ActorTestKit KIT = ActorTestKit.create();
    private static final Duration SOON = Duration.ofSeconds(25);

    private final InMemoryModel model = InMemoryModel.create();

    @AfterAll
    static void stop() {
        KIT.shutdownTestKit();
    }

    private void propose(Change... changes) {
        model.propose(Samples.proposal(changes)).toCompletableFuture().join();
    }

    private Identity identity(String id) {
        return model.view().get(Identities.TYPE, new IdentityId(id)).orElseThrow();
    }

    private void disable(String id, @Nullable Instant until) {
        Identity before = identity(id);
        propose(Samples.replace(Identities.TYPE, before, before.withDisabled(Instant.now(), until)));
    }

    private void awaitEnabled(String id) {
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(identity(id).disabledAt()).isNull());
        assertThat(identity(id).disabledUntil()).isNull();
    }

    @Test
    void enablesIdentitiesWhenTheirTimeIsOver() {
        propose(
                Samples.put(Samples.identity("healed")),
                Samples.put(Samples.identity("short")),
                Samples.put(Samples.identity("long")),
                Samples.put(Samples.identity("good")));
        disable("healed", Instant.now().minusSeconds(1));
        KIT.spawn(LockoutKeeper.create(model, InstantSource.system()));
        awaitEnabled("healed");

        disable("long", Instant.now().plusSeconds(3600));
        disable("good", null);
        disable("short", Instant.now().plusMillis(300));

        awaitEnabled("short");
        assertThat(identity("long").disabledAt()).isNotNull();
        assertThat(identity("good").disabledAt()).isNotNull();
    }

    @Test
    void waitsForTheEndOfTheOldSessions() {
        propose(
                Samples.put(Samples.identity("ann")),
                Samples.put(Samples.certificate("a1", "ann")),
                Samples.put(Samples.apiSession("old", "ann", "a1")));
        disable("ann", Instant.now());
        KIT.spawn(LockoutKeeper.create(model, InstantSource.system()));
        await().during(Duration.ofMillis(300))
                .atMost(SOON)
                .until(() -> identity("ann").disabledAt() != null);

        propose(Samples.delete(ApiSessions.TYPE, "old"));

        awaitEnabled("ann");
    }

    @Test
    void aLockoutThatBeganWhileTheClockWasAheadLastsForItsDuration() {
        Instant ahead = Instant.now().plusSeconds(7200);
        propose(
                Samples.put(Samples.identity("long").withDisabled(ahead, ahead.plusSeconds(3600))),
                Samples.put(Samples.identity("short").withDisabled(ahead, ahead.plusMillis(50))));

        KIT.spawn(LockoutKeeper.create(model, InstantSource.system()));

        awaitEnabled("short");
        assertThat(identity("long").disabledAt()).isNotNull();
    }
}
