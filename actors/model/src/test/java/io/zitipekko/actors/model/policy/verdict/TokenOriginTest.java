package io.zitipekko.actors.model.policy.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Revocation;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RevocationId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.policy.EarlierRevocations;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Revocations;
import io.zitipekko.actors.model.writer.InMemoryModel;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TokenOriginTest {
    private static final Instant LOGIN = Instant.parse("2026-11-22T10:00:00Z");
    private static final IdentityId ALICE = new IdentityId("alice");
    private static final TokenOrigin ACCESS =
            new TokenOrigin(List.of("token"), new ApiSessionId("session"), ALICE, List.of("certificate", ""), LOGIN);

    private final InMemoryModel model = InMemoryModel.create();

    @BeforeEach
    void aliceExists() {
        commit(Samples.put(Samples.identity("alice")));
    }

    @ParameterizedTest
    @CsvSource({
        "JTI, token, true",
        "API_SESSION, session, true",
        "IDENTITY, alice, true",
        "CREDENTIAL, certificate, true",
        "IDENTITY, bob, false",
        "JTI, alice, false"
    })
    void itEndsWithEachOfItsOwnParts(Revocation.Type type, String id, boolean ends) {
        revoke(type, id, null);

        assertThat(!holds(ACCESS)).isEqualTo(ends);
    }

    @ParameterizedTest
    @CsvSource({"-1, true", "0, false", "999, false"})
    void aLoginOutlivesOnlyARevocationOfAnEarlierSecond(long millisAfterTheLogin, boolean stands) {
        revoke(Revocation.Type.IDENTITY, "alice", LOGIN.plusMillis(millisAfterTheLogin));

        assertThat(holds(ACCESS)).isEqualTo(stands);
    }

    @Test
    void aRevocationByAClockThatWasAheadSparesALoginThatKnewIt() {
        revoke(Revocation.Type.IDENTITY, "alice", LOGIN.plusSeconds(7200));
        ApiSessionId later = EarlierRevocations.newSession(model.view(), Stream.of("alice"), LOGIN);

        assertThat(holds(new TokenOrigin(List.of(), later, ALICE, List.of(), LOGIN)))
                .isTrue();
    }

    @Test
    void aRevocationEndsAnEarlierLoginAtAClockThatWasAheadAndNoLaterOne() {
        Instant ahead = LOGIN.plusSeconds(7200);
        ApiSessionId earlier = EarlierRevocations.newSession(model.view(), Stream.of("alice"), ahead);
        revoke(Revocation.Type.IDENTITY, "alice", LOGIN);
        ApiSessionId later = EarlierRevocations.newSession(model.view(), Stream.of("alice"), ahead);

        assertThat(List.of(earlier, later))
                .map(session -> holds(new TokenOrigin(List.of(), session, ALICE, List.of(), ahead)))
                .containsExactly(false, true);
    }

    @Test
    void aStricterPolicyEndsItBeforeTheIdentityHasItsOwnRevocation() {

        revoke(Revocation.Type.CREDENTIAL, AuthPolicies.DEFAULT.value(), LOGIN);

        assertThat(holds(ACCESS)).isFalse();
    }

    @Test
    void itNamesEachRevocationThatMustCloseItsCircuits() {
        assertThat(ACCESS.endedBy())
                .map(EntityId::value)
                .containsExactlyInAnyOrder("token", "session", "alice", "certificate");
    }

    @Test
    void itAdmitsOnlyWhatAPolicyAllows() {
        commit(
                Samples.put(Samples.service("db")),
                Samples.put(Samples.servicePolicy(
                        "p", PolicyType.DIAL, Semantic.ANY_OF, List.of("@alice"), List.of("@db"))));

        assertThat(Stream.of(PolicyType.values())
                        .filter(type -> Verdicts.of(model.view(), ACCESS, Use.of(new ServiceId("db"), type), LOGIN)
                                .holds()))
                .containsExactly(PolicyType.DIAL);
    }

    private void revoke(Revocation.Type type, String id, Instant issuedBefore) {
        commit(Samples.put(
                Revocations.TYPE, new Revocation(new RevocationId(id), Samples.META, type, null, issuedBefore)));
    }

    private void commit(Change... changes) {
        model.propose(Samples.proposal(changes)).toCompletableFuture().join();
    }

    private boolean holds(TokenOrigin origin) {
        return Verdicts.of(model.view(), origin, LOGIN).holds();
    }
}
