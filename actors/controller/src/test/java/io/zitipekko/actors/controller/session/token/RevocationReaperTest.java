package io.zitipekko.actors.controller.session.token;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.entity.ExternalJwtSigner;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Revocation;
import io.zitipekko.actors.model.id.AuthPolicyId;
import io.zitipekko.actors.model.id.ExternalJwtSignerId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RevocationId;
import io.zitipekko.actors.model.type.ApiSessions;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.ExternalJwtSigners;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Revocations;
import io.zitipekko.actors.model.type.Sessions;
import io.zitipekko.actors.model.writer.BeforeProposal;
import io.zitipekko.actors.model.writer.InMemoryModel;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class RevocationReaperTest {
    private static final ActorTestKit KIT = ActorTestKit.create();
    private static final Duration LONGEST_TOKEN = Duration.ofHours(24);
    private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");
    private static final Instant LATER = START.plus(Duration.ofHours(49));

    private final InMemoryModel model = InMemoryModel.create();

    @AfterAll
    static void stop() {
        KIT.shutdownTestKit();
    }

    @Test
    void aRevocationIsDeletedWhenNoTokenNeedsItAnyMore() {
        revokeAt(START, "ann");
        revokeAt(LATER, "bob");

        KIT.spawn(RevocationReaper.create(model, LONGEST_TOKEN, () -> LATER));

        Awaitility.await().until(() -> revocation("ann").isEmpty());
        assertThat(revocation("bob")).isPresent();
    }

    @Test
    void aRevocationOutlivesTheLoginsThatWereUnderWay() {
        Duration shortToken = Duration.ofMinutes(30);
        new TokenRevocations(model, shortToken, () -> START)
                .revoke(Revocation.Type.IDENTITY, "ann", Map.of(), Proposal.Author.CONTROLLER)
                .toCompletableFuture()
                .join();
        forbidPasswords(START);

        KIT.spawn(RevocationReaper.create(model, shortToken, () -> START));

        Awaitility.await()
                .until(() -> revocation("default")
                        .filter(done -> done.expiresAt() != null)
                        .isPresent());
        for (String id : List.of("ann", "default")) {
            assertThat(revocation(id).orElseThrow().expiresAt()).isEqualTo(START.plus(TokenLogins.MAX_DURATION));
        }
    }

    @Test
    void aClockThatIsHoursAheadForAMomentDeletesNoRevocation() {
        revokeAt(START, "ann");
        revokeAt(START.minus(Duration.ofDays(3)), "bob");

        KIT.spawn(RevocationReaper.create(model, LONGEST_TOKEN, () -> START.plus(Duration.ofHours(34))));

        Awaitility.await().until(() -> revocation("bob").isEmpty());
        assertThat(revocation("ann")).isPresent();
    }

    @Test
    void anIdentityThatIsRevokedAgainWhileItsOldRevocationIsDeletedStaysRevoked() {
        revokeAt(START, "ann");
        revokeAt(START, "bob");
        Model busy = new BeforeProposal(model, () -> revokeAt(LATER, "ann"));

        KIT.spawn(RevocationReaper.create(busy, LONGEST_TOKEN, () -> LATER));

        Awaitility.await().until(() -> revocation("bob").isEmpty());
        assertThat(revocation("ann"))
                .hasValueSatisfying(
                        revocation -> assertThat(revocation.ends(LATER)).isTrue());
    }

    @Test
    void theNextLeaderRevokesTheIdentitiesOfAPolicyThatBecameStricterBefore() {
        propose(Samples.put(Samples.identity("ann")));
        forbidPasswords(START);
        propose(Samples.put(Samples.identity("bob")));
        AuthPolicy another = policy().with()
                .id(new AuthPolicyId("another"))
                .name("another")
                .meta(Samples.META)
                .build();
        propose(new Change.Put<>(AuthPolicies.TYPE, another, null));
        Identity moved =
                model.view().get(Identities.TYPE, new IdentityId("bob")).orElseThrow();
        propose(new Change.Put<>(Identities.TYPE, moved.withAuthPolicyId(another.id()), moved));

        KIT.spawn(RevocationReaper.create(model, LONGEST_TOKEN, () -> LATER));

        Awaitility.await()
                .until(() -> revocation("default")
                        .filter(done -> done.expiresAt() != null)
                        .isPresent());
        for (String identity : List.of("ann", "bob")) {
            assertThat(revocation(identity)).as(identity).hasValueSatisfying(revocation -> {
                assertThat(revocation.ends(START)).isTrue();
                assertThat(revocation.ends(START.plusSeconds(1))).isFalse();
            });
        }
    }

    /** Only a request for a service session shows the token of the signer. The sessions from before had none. */
    @Test
    void aPolicyThatRequiresASignerEndsTheServiceSessionsFromBefore() {
        openServiceSession();
        AuthPolicy before = policy();
        AuthPolicy after = before.with()
                .secondary(new AuthPolicy.SecondFactors(false, new ExternalJwtSignerId("signer")))
                .meta(before.meta().touched(START))
                .build();
        propose(new Change.Put<>(AuthPolicies.TYPE, after, before));

        KIT.spawn(RevocationReaper.create(model, LONGEST_TOKEN, () -> START));

        Awaitility.await().until(() -> model.view().count(Sessions.TYPE) == 0);
        assertThat(model.view().count(ApiSessions.TYPE)).isOne();
    }

    @Test
    void anIdentityThatMovesToSuchAPolicyLosesItsServiceSessions() {
        openServiceSession();
        AuthPolicy strict = strictPolicy();
        Identity ann = identity("ann");
        propose(new Change.Put<>(
                Identities.TYPE,
                ann.with()
                        .authPolicyId(strict.id())
                        .meta(ann.meta().touched(START))
                        .build(),
                ann));

        KIT.spawn(RevocationReaper.create(model, LONGEST_TOKEN, () -> START));

        Awaitility.await().until(() -> model.view().count(Sessions.TYPE) == 0);
        assertThat(model.view().count(ApiSessions.TYPE)).isOne();
    }

    @Test
    void aRequiredSignerThatIsDisabledEndsTheServiceSessionsThatItsTokensOpened() {
        Identity ann = openServiceSession();
        propose(new Change.Put<>(
                Identities.TYPE, ann.withAuthPolicyId(strictPolicy().id()), ann));
        model.view().all(Revocations.TYPE).forEach(early -> propose(new Change.Delete(Revocations.TYPE, early.id())));
        ExternalJwtSigner signer = model.view()
                .get(ExternalJwtSigners.TYPE, new ExternalJwtSignerId("signer"))
                .orElseThrow();
        ExternalJwtSigner disabled =
                signer.with().enabled(false).meta(signer.meta().touched(START)).build();
        propose(new Change.Put<>(ExternalJwtSigners.TYPE, disabled, signer));

        KIT.spawn(RevocationReaper.create(model, LONGEST_TOKEN, () -> START));

        Awaitility.await().until(() -> model.view().count(Sessions.TYPE) == 0);
    }

    private Identity openServiceSession() {
        propose(Samples.put(Samples.identity("ann")));
        propose(Samples.put(Samples.service("web")));
        propose(Samples.put(Samples.certificate("a1", "ann")));
        propose(Samples.put(Samples.apiSession("as1", "ann", "a1")));
        propose(Samples.put(Samples.session("s1", "as1", "ann", "web")));
        propose(Samples.put(ExternalJwtSigners.TYPE, Samples.signer("signer", "signer")));
        return identity("ann");
    }

    private Identity identity(String id) {
        return model.view().get(Identities.TYPE, new IdentityId(id)).orElseThrow();
    }

    private AuthPolicy strictPolicy() {
        AuthPolicy strict = policy().with()
                .id(new AuthPolicyId("strict"))
                .name("strict")
                .meta(Samples.META)
                .secondary(new AuthPolicy.SecondFactors(false, new ExternalJwtSignerId("signer")))
                .build();
        propose(new Change.Put<>(AuthPolicies.TYPE, strict, null));
        return strict;
    }

    private AuthPolicy policy() {
        return model.view().get(AuthPolicies.TYPE, AuthPolicies.DEFAULT).orElseThrow();
    }

    private void forbidPasswords(Instant now) {
        AuthPolicy before = policy();
        AuthPolicy after = before.with()
                .updbAllowed(false)
                .meta(before.meta().touched(now))
                .build();
        propose(new Change.Put<>(AuthPolicies.TYPE, after, before));
    }

    private void propose(Change change) {
        model.propose(new Proposal(List.of(change), Proposal.Author.CONTROLLER))
                .toCompletableFuture()
                .join();
    }

    private void revokeAt(Instant now, String identity) {
        new TokenRevocations(model, LONGEST_TOKEN, () -> now)
                .revoke(Revocation.Type.IDENTITY, identity, Map.of(), Proposal.Author.CONTROLLER)
                .toCompletableFuture()
                .join();
    }

    private Optional<Revocation> revocation(String id) {
        return model.view().get(Revocations.TYPE, new RevocationId(id));
    }
}
