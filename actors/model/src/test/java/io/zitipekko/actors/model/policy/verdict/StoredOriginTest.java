package io.zitipekko.actors.model.policy.verdict;

import static io.zitipekko.actors.model.Samples.THEN;
import static io.zitipekko.actors.model.Samples.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.ApiSession;
import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.entity.DeviceState;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.PostureCheck;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.id.SessionId;
import io.zitipekko.actors.model.type.ApiSessions;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Mfas;
import io.zitipekko.actors.model.type.PostureAnswers;
import io.zitipekko.actors.model.type.Sessions;
import io.zitipekko.actors.model.writer.InMemoryModel;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The right of a legacy session: it must stand, have its second factor, and pass the posture checks of one policy. */
final class StoredOriginTest {
    private static final IdentityId ALICE = new IdentityId("alice");
    private static final ServiceId DB = new ServiceId("db");
    private static final ApiSession LOGIN = Samples.apiSession("login", "alice", "certificate");
    private static final StoredOrigin ACCESS = new StoredOrigin(LOGIN.id(), new SessionId("dial"));

    private final InMemoryModel model = InMemoryModel.create();

    @BeforeEach
    void aliceHasASession() {
        commit(
                put(Samples.identity("alice")),
                put(Samples.certificate("certificate", "alice")),
                put(Samples.service("db")),
                put(Samples.postureCheck("corp", new PostureCheck.Domains(List.of("corp")))),
                put(Samples.postureCheck("minute", new PostureCheck.Mfa(60, false, false, false))),
                put(Samples.postureCheck("hour", new PostureCheck.Mfa(3600, false, false, false))));
        commit(put(LOGIN), put(Samples.session("dial", "login", "alice", "db")));
    }

    @Test
    void itEndsWithEitherSession() {
        assertThat(ACCESS.endedBy()).containsExactlyInAnyOrder(LOGIN.id(), ACCESS.session());
        allow("open");
        assertThat(cause()).isNull();
        assertThat(Verdicts.of(model.view(), new StoredOrigin(LOGIN.id()), Samples.THEN)
                        .holds())
                .isTrue();

        commit(Samples.delete(Sessions.TYPE, "dial"));
        assertThat(cause()).isEqualTo(EndCause.SERVICE_SESSION_ENDED);

        commit(Samples.delete(ApiSessions.TYPE, "login"));
        assertThat(cause()).isEqualTo(EndCause.SESSION_ENDED);
        assertThat(Verdicts.of(model.view(), new StoredOrigin(LOGIN.id()), Samples.THEN)
                        .holds())
                .isFalse();
    }

    @Test
    void aSessionNoLongerStandsOnceThePolicyForbidsItsLogin() {
        AuthPolicy policy =
                model.view().get(AuthPolicies.TYPE, AuthPolicies.DEFAULT).orElseThrow();

        commit(Samples.replace(AuthPolicies.TYPE, policy, policy.withCertAllowed(false)));

        assertThat(model.view().get(ApiSessions.TYPE, LOGIN.id()))
                .as("deleted only later")
                .isPresent();
        assertThat(Verdicts.of(model.view(), new StoredOrigin(LOGIN.id()), Samples.THEN)
                        .holds())
                .isFalse();
        assertThat(cause()).isEqualTo(EndCause.CREDENTIAL_REFUSED);
    }

    @Test
    void onceItsIdentityHasMfaItNeedsACode() {
        commit(put(Mfas.TYPE, Samples.mfa("app", "alice")));
        assertThat(cause()).isEqualTo(EndCause.SECOND_FACTOR_MISSING);

        giveACode();

        assertThat(cause()).isEqualTo(EndCause.NOT_PERMITTED);
    }

    @Test
    void aDeviceMustPassAllChecksOfOnePolicy() {
        assertThat(admits(THEN)).as("without a policy").isFalse();
        allow("both", "@corp", "@hour");
        commit(put(PostureAnswers.TYPE, Samples.postureData("login", "alice", DeviceState.SILENT.withDomain("corp"))));
        assertThat(admits(THEN)).isFalse();

        allow("one", "@corp");

        assertThat(admits(THEN)).isTrue();
    }

    @Test
    void aPolicyWithoutChecksIsEnough() {
        allow("guarded", "@corp");
        allow("open");

        assertThat(admits(THEN)).isTrue();
    }

    @Test
    void aPolicyLastsAsItsShortestCheckAndTheRightAsItsLongestPolicy() {
        commit(put(Mfas.TYPE, Samples.mfa("app", "alice")));
        giveACode();

        allow("both", "@minute", "@hour");
        assertThat(admits(THEN.plusSeconds(59))).isTrue();
        assertThat(admits(THEN.plusSeconds(60))).isFalse();

        allow("a long one", "@hour");
        assertThat(admits(THEN.plusSeconds(3599))).isTrue();
    }

    @Test
    void aCodeCountsOnlyWhileItsIdentityHasMfa() {
        allow("mfa", "@hour");

        giveACode();

        assertThat(admits(THEN)).isFalse();
    }

    private boolean admits(Instant now) {
        return Verdicts.of(model.view(), ACCESS, Use.of(DB, PolicyType.DIAL), now)
                .holds();
    }

    private EndCause cause() {
        return Verdicts.of(model.view(), ACCESS, Use.of(DB, PolicyType.DIAL), Samples.THEN)
                .cause()
                .orElse(null);
    }

    private void giveACode() {
        commit(Samples.replace(ApiSessions.TYPE, LOGIN, LOGIN.withTotpAt(THEN)));
    }

    private void allow(String policy, String... checks) {
        commit(put(Samples.guarded(
                Samples.servicePolicy(policy, PolicyType.DIAL, Semantic.ANY_OF, List.of("@alice"), List.of("@db")),
                checks)));
    }

    private void commit(Change... changes) {
        model.propose(Samples.proposal(changes)).toCompletableFuture().join();
    }
}
