package io.zitipekko.actors.controller.cleanup;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Grant;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.id.GrantId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.policy.PolicyIndex;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.access.Grants;
import io.zitipekko.actors.model.writer.InMemoryModel;
import io.zitipekko.actors.model.writer.MemberModel;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExpiringModelTest {
    private static final IdentityId BOB = new IdentityId("bob");
    private static final ServiceId DB = new ServiceId("db");
    /** Begins at {@link Samples#THEN}, and lasts an hour. */
    private static final Grant GRANT = Samples.grant("g1", BOB, "db");

    private final InMemoryModel stored = InMemoryModel.create();
    private final MemberModel member = new MemberModel(stored);
    private Instant wall = Samples.THEN;
    private long nanos = -5;
    private GrantClock clock = new GrantClock(() -> wall, () -> nanos);
    private Model model = new ExpiringModel(member, clock);

    @BeforeEach
    void grant() {
        commit(
                Samples.put(Samples.identity("bob")),
                Samples.put(Samples.service("db")),
                Samples.put(Grants.TYPE, GRANT));
    }

    private void commit(Change... changes) {
        stored.propose(Samples.proposal(changes)).toCompletableFuture().join();
    }

    private void pass(Duration time) {
        wall = wall.plus(time);
        nanos += time.toNanos();
    }

    private void restart() {
        nanos = 77;
        clock = new GrantClock(() -> wall, () -> nanos);
        model = new ExpiringModel(member, clock);
    }

    private void extendByAnHour() {
        commit(Samples.replace(
                Grants.TYPE, GRANT, GRANT.withExpiresAt(GRANT.expiresAt().plusSeconds(3600))));
    }

    private boolean allowed() {
        return model.view().policies().allows(BOB, DB, PolicyType.DIAL);
    }

    private void assertEndsInMinutes(int minutes) {
        pass(Duration.ofMinutes(minutes).minusMillis(1));
        assertThat(allowed()).as("just before the end").isTrue();
        pass(Duration.ofMillis(1));
        assertThat(allowed()).as("at the end").isFalse();
    }

    private void sweep(Model at) {
        BehaviorTestKit.create(ExpiryReaper.ofGrants(at, () -> wall)).run(new ExpiryReaper.Sweep());
    }

    @Test
    void aGrantEndsWithoutALeaderAndIsDeletedByTheNext() {
        member.withoutLeader(true);

        assertEndsInMinutes(60);
        sweep(model);

        PolicyIndex policies = model.view().policies();
        assertThat(model.view().all(Grants.TYPE)).containsExactly(GRANT);
        assertThat(policies.allowsUnchecked(BOB, DB, PolicyType.DIAL)).isFalse();
        assertThat(policies.hasGrant(BOB, DB)).isFalse();
        assertThat(policies.grants(BOB, DB, PolicyType.DIAL)).isEmpty();
        assertThat(policies.services(BOB)).isEmpty();
        assertThat(policies.identities(DB, PolicyType.DIAL)).isEmpty();

        List<Proposal.Author> authors = new ArrayList<>();
        stored.subscribe(commit -> authors.add(commit.changeSet().author()));
        member.withoutLeader(false);
        sweep(model);
        assertThat(authors).containsExactly(Grants.EXPIRY);
        assertThat(stored.view().all(ServicePolicies.TYPE)).isEmpty();
        assertThat(model.view().expiredGrants()).isEmpty();
    }

    @Test
    void manyGrantsAreDeletedTogetherAfterTheirCircuitsHadTimeToClose() {
        commit(IntStream.range(0, 200)
                .mapToObj(n -> Samples.put(Grants.TYPE, GRANT.withId(new GrantId("many" + n))))
                .toArray(Change[]::new));
        assertEndsInMinutes(60);

        sweep(model);
        assertThat(stored.view().count(Grants.TYPE)).isEqualTo(201);
        pass(Duration.ofSeconds(5));
        sweep(model);
        assertThat(stored.view().count(Grants.TYPE)).isZero();
    }

    @Test
    void aClockThatStepsBackAddsNoTime() {
        pass(Duration.ofMinutes(20));
        wall = wall.minus(Duration.ofDays(1));

        assertEndsInMinutes(40);
    }

    @Test
    void aClockThatStepsForwardEndsAGrantForGoodButNoLaterOne() {
        wall = wall.plus(Duration.ofDays(3650));
        assertThat(allowed()).isFalse();
        wall = Samples.THEN;
        assertThat(allowed()).isFalse();

        commit(Samples.put(Grants.TYPE, GRANT.withId(new GrantId("g2"))));
        assertEndsInMinutes(60);
    }

    @Test
    void aRestartAddsNoTime() {
        pass(Duration.ofMinutes(20));
        restart();

        assertEndsInMinutes(40);
    }

    @Test
    void aRestartWithAClockThatIsBehindGoesOnFromTheKeptTime() {
        wall = wall.minus(Duration.ofDays(1));
        pass(Duration.ofMinutes(20));
        Instant kept = clock.time().orElseThrow();
        restart();
        clock.notBefore(kept);

        assertEndsInMinutes(40);
    }

    @Test
    void aBackupThatIsRestoredAfterTheEndAllowsNothing() {
        pass(Duration.ofHours(2));
        restart();

        assertThat(allowed()).isFalse();
    }

    @Test
    void aControllerWhoseClockIsBehindGivesAGrantAtMostItsLength() {
        wall = Instant.EPOCH;
        restart();

        assertEndsInMinutes(60);
    }

    @Test
    void anExtensionAddsItsLengthAndNoMore() {
        pass(Duration.ofMinutes(20));
        wall = wall.minus(Duration.ofDays(1));
        extendByAnHour();

        assertEndsInMinutes(100);
    }

    @Test
    void anExtensionInTheLastInstantWinsOverTheDeletion() {
        pass(Duration.ofHours(1));
        member.fallBehind();
        extendByAnHour();

        sweep(model);

        member.catchUp();
        assertEndsInMinutes(60);
    }

    @Test
    void aGrantThatArrivesInASnapshotEndsToo() {
        member.fallBehind();
        commit(Samples.delete(Grants.TYPE, "g1"), Samples.put(Grants.TYPE, GRANT.withId(new GrantId("g2"))));
        member.catchUpBySnapshot();

        assertEndsInMinutes(60);
        assertThat(model.view().expiredGrants()).containsOnlyKeys(new GrantId("g2"));
    }

    @Test
    void anExpiredGrantDoesNotStandInForADeletedPolicy() {
        commit(Samples.put(
                Samples.servicePolicy("p", PolicyType.DIAL, Semantic.ANY_OF, List.of("@bob"), List.of("@db"))));
        pass(Duration.ofHours(1));
        assertThat(allowed()).isTrue();
        List<Boolean> seen = new ArrayList<>();
        Model.Subscription subscription =
                model.subscribe(commit -> seen.add(commit.after().policies().allows(BOB, DB, PolicyType.DIAL)));

        commit(Samples.delete(ServicePolicies.TYPE, "p"));
        subscription.close();
        commit(Samples.put(Samples.service("web")));

        assertThat(seen).containsExactly(false);
    }

    @Test
    void eachGrantEndsAtItsOwnTime() {
        pass(Duration.ofMinutes(10));
        commit(Samples.put(
                Grants.TYPE,
                GRANT.withId(new GrantId("g2")).withExpiresAt(GRANT.expiresAt().plusSeconds(600))));
        pass(Duration.ofMinutes(50));

        assertThat(model.view().expiredGrants()).containsOnlyKeys(GRANT.id());
        assertEndsInMinutes(10);
    }

    @Test
    void aClockThatStepsForwardALittleShortensAGrant() {
        pass(Duration.ofMinutes(10));
        wall = wall.plusSeconds(60);
        assertThat(allowed()).isTrue();

        wall = wall.minusSeconds(60);

        assertEndsInMinutes(49);
    }

    @Test
    void aSnapshotAfterTheClockHasSteppedBackALittleAddsNoTime() {
        pass(Duration.ofMinutes(20));
        wall = wall.minus(Duration.ofMinutes(5));

        member.fallBehind();
        commit(Samples.put(Samples.service("web")));
        member.catchUpBySnapshot();

        assertEndsInMinutes(40);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStepForwardCountsAlsoAtAControllerThatHasRunForLong(boolean anotherHasExpired) {
        commit(Samples.put(
                Grants.TYPE,
                GRANT.withId(new GrantId("g2"))
                        .withExpiresAt(Samples.THEN.plusSeconds(anotherHasExpired ? 60 : 3600))));
        pass(Duration.ofMinutes(50));
        clock.notBefore(wall);

        wall = wall.plus(Duration.ofMinutes(11));

        assertThat(allowed()).isFalse();
    }

    @Test
    void aGrantThatASnapshotLacksIsForgotten() {
        member.fallBehind();
        commit(Samples.delete(Grants.TYPE, "g1"));

        member.catchUpBySnapshot();

        assertThat(clock.time()).isEmpty();
    }

    @Test
    void theFaultsOfTheStoreStayVisible() {
        Model faulty = new Model() {
            @Override
            public ModelView view() {
                return stored.view();
            }

            @Override
            public CompletionStage<Commit> propose(Proposal proposal) {
                return stored.propose(proposal);
            }

            @Override
            public Subscription subscribe(Consumer<Commit> listener) {
                return stored.subscribe(listener);
            }

            @Override
            public Optional<String> fault() {
                return Optional.of("no quorum");
            }

            @Override
            public Optional<String> storeFault() {
                return Optional.of("the disk is full");
            }
        };

        assertThat(new ExpiringModel(faulty, clock).fault()).contains("no quorum");
        assertThat(new ExpiringModel(faulty, clock).storeFault()).contains("the disk is full");
    }
}
