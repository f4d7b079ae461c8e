package io.zitipekko.actors.controller.identity;

import static io.zitipekko.actors.controller.identity.TestIdentities.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.SessionId;
import io.zitipekko.actors.model.type.ApiSessions;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.writer.InMemoryModel;
import io.zitipekko.actors.model.writer.MemberModel;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ApiSessionActorTest {
    private static final ApiSessionId SESSION = new ApiSessionId("session");

    private final InMemoryModel model = InMemoryModel.create();
    private final MemberModel member = new MemberModel(model);
    private final TestIdentities controller = new TestIdentities(member);
    private final IdentitySnapshots snapshots = controller.identities.snapshots();

    @BeforeEach
    void start() {
        controller.commit(
                Samples.put(Samples.identity("client")),
                Samples.put(Samples.password("password", "client", "client")),
                Samples.put(Samples.apiSession("session", "client", "password")));
        controller.lead();
    }

    @AfterEach
    void stop() {
        controller.close();
    }

    @Test
    void aSessionThatNobodyUsesExpiresAndHasNoActorUntilThen() {
        minutes(30);
        assertThat(exists()).isTrue();
        assertThat(controller.actors()).isZero();

        minutes(2);

        assertThat(exists()).isFalse();
    }

    @Test
    void aStepOfTheClockExpiresNoSession() {
        controller.now.updateAndGet(at -> at.plus(Duration.ofHours(2)));
        controller.pass(Duration.ofMinutes(1));

        minutes(30);
        assertThat(exists()).as("it has its full timeout again").isTrue();
        minutes(2);
        assertThat(exists()).isFalse();
    }

    @Test
    void aUseAtAnotherControllerCountsAlthoughItIsReportedLater() {
        minutes(30);
        controller.pass(Duration.ofSeconds(20));

        controller.identities.used(SESSION, Duration.ofSeconds(21));
        controller.settle();
        minutes(6);

        assertThat(exists()).isTrue();
    }

    @Test
    void theLastUseOutlivesTheActor() {
        minutes(2);
        Instant used = controller.now.get();
        controller.identities.used(SESSION, Duration.ZERO);
        controller.settle();
        assertThat(controller.actors()).as("the session and its identity").isEqualTo(2);

        controller.idle();
        controller.identities.used(SESSION, TIMEOUT);
        controller.settle();

        assertThat(controller.status(new IdentityId("client")).lastUsed()).containsExactly(Map.entry(SESSION, used));
    }

    @Test
    void anExpiredSessionIsRefusedWhileItCannotBeDeletedUntilAnotherControllerLeads() {
        member.withoutLeader(true);
        minutes(32);
        assertThat(exists()).isTrue();
        assertThat(snapshots.expired(SESSION)).isTrue();

        controller.stepDown();

        assertThat(snapshots.expired(SESSION)).isFalse();
    }

    @Test
    void aSessionThatWasDeletedDuringAGapIsForgotten() {
        controller.commit(Samples.put(Samples.apiSession("deleted", "client", "password")));
        controller.identities.used(SESSION, Duration.ZERO);
        controller.identities.used(new ApiSessionId("deleted"), Duration.ZERO);
        await().until(() -> snapshots.sessions().size() == 2);

        member.fallBehind();
        controller.commit(Samples.delete(ApiSessions.TYPE, "deleted"));
        member.catchUpBySnapshot();
        controller.pass(Duration.ofMinutes(1));

        assertThat(snapshots.sessions()).containsOnlyKeys(SESSION);
    }

    @Test
    void aLoginThatWasUnderWayWhenItsIdentityWasDisabledIsClosedAtOnce() {
        controller.commit(disableClient());
        await().until(() -> !exists());

        controller.commit(Samples.put(Samples.apiSession("session", "client", "password")));

        await().until(() -> !exists());
    }

    @Test
    void anApiSessionIsDeletedBeforeServiceSessionsThatWaitAlready() {
        controller.stepDown();
        controller.commit(
                Samples.put(Samples.service("forbidden")),
                Samples.put(Samples.identity("other")),
                Samples.put(Samples.password("other", "other", "other")),
                Samples.put(Samples.apiSession("other", "other", "other")),
                Samples.put(Samples.session("waits", "other", "other", "forbidden")));
        member.withoutLeader(true);
        controller.lead();
        model.propose(Samples.proposal(disableClient())).toCompletableFuture().join();
        controller.settle();
        List<List<EntityId>> deleted = new CopyOnWriteArrayList<>();
        model.subscribe(commit -> deleted.add(
                commit.changeSet().changes().stream().map(Change::id).toList()));

        member.withoutLeader(false);

        await().untilAsserted(() -> {
            controller.pass(Duration.ofSeconds(1));
            assertThat(deleted).containsExactly(List.of(SESSION), List.of(new SessionId("waits")));
        });
    }

    private Change disableClient() {
        Identity client =
                model.view().get(Identities.TYPE, new IdentityId("client")).orElseThrow();
        return Samples.replace(Identities.TYPE, client, client.withDisabled(controller.now.get(), null));
    }

    private boolean exists() {
        return model.view().get(ApiSessions.TYPE, SESSION).isPresent();
    }

    /** In steps that are too short to count as steps of the clock. */
    private void minutes(int count) {
        for (int i = 0; i < count; i += 2) {
            controller.pass(Duration.ofMinutes(2));
        }
    }
}
