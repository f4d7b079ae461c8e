package io.zitipekko.actors.model.type.people;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ModelException;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.SampleProviders;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.Device;
import io.zitipekko.actors.model.entity.Enrollment;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Grant;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Semantic;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.ConfigId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.policy.AutoVerification;
import io.zitipekko.actors.model.policy.UnprovenDevices;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Enrollments;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.access.Grants;
import io.zitipekko.actors.model.type.trust.OwnEnds;
import io.zitipekko.actors.model.type.trust.TrustedRouters;
import io.zitipekko.actors.model.writer.InMemoryModel;
import io.zitipekko.transport.verified.Verification;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class DeviceInvitationsTest {
    private static final SsoProvider COMPANY = SampleProviders.named("company");
    private static final Person ALICE = Samples.person("alice");
    private static final Instant NOW = Samples.THEN.truncatedTo(ChronoUnit.SECONDS);
    private static final IdentityId PHONE = new IdentityId("phone");
    private static final Enrollment INVITATION = Samples.enrollment("for-phone", "phone", "secret");
    private static final Service DB = Samples.service("db")
            .withEncryptionRequired(true)
            .withMeta(Entity.Meta.created(NOW, Map.of(Services.EXPOSED_TAG, "db")));

    private final InMemoryModel model = InMemoryModel.create();

    @BeforeEach
    void aliceIsKnown() {
        change(Samples.put(SsoProviders.TYPE, COMPANY), Samples.put(People.TYPE, ALICE), Samples.put(DB));
        change(Samples.untrustedRouter());
    }

    private void change(Change... changes) {
        change(List.of(changes));
    }

    private void change(List<Change> changes) {
        model.propose(new Proposal(changes, Proposal.Author.CONTROLLER))
                .toCompletableFuture()
                .join();
    }

    private void invite(Instant login) {
        change(DeviceInvitations.create(model.view(), ALICE, INVITATION, "iPhone", login, NOW));
    }

    private void useInvitation() {
        change(new Change.Delete(Enrollments.TYPE, INVITATION.id()), Samples.put(Samples.certificate("key", "phone")));
    }

    private void join(String id, Instant login, boolean own) {
        Authenticator key = Samples.certificate("of-" + id, id);
        change(Devices.create(ALICE, new IdentityId(id), id, AuthPolicies.DEFAULT, login, login));
        change(Stream.concat(Stream.of(Samples.put(key)), OwnEnds.after(key, own, model.view()).stream())
                .toList());
    }

    private void allowApps(boolean allowed) {
        SsoProvider stored = model.view().get(SsoProviders.TYPE, COMPANY.id()).orElseThrow();
        change(Samples.replace(SsoProviders.TYPE, stored, stored.withAppsForbidden(!allowed)));
    }

    private void allow(PolicyType type, String identities) {
        change(Samples.put(
                Samples.servicePolicy(type.name(), type, Semantic.ANY_OF, List.of(identities), List.of("@db"))));
    }

    private List<String> devices() {
        return Devices.ends(model.view(), ALICE.id()).stream()
                .map(device -> device.id().value())
                .toList();
    }

    private Device stored(IdentityId id) {
        return model.view().get(Devices.TYPE, id).orElseThrow();
    }

    private boolean isVerified() {
        return !new AutoVerification(model.view()).isLifted(DB, PolicyType.DIAL);
    }

    @Test
    void revokingAPersonEndsTheirOpenInvitationsForGoodButKeepsTheirDevices() {
        join("laptop", NOW, true);
        invite(NOW);
        Person stored = model.view().get(People.TYPE, ALICE.id()).orElseThrow();

        change(Samples.replace(People.TYPE, stored, stored.withRevokedAt(NOW)));

        assertThat(devices()).containsExactly("laptop");
    }

    @Test
    void revokingAPersonKeepsADeviceThatHasUsedItsInvitation() {
        invite(NOW);
        useInvitation();
        Person stored = model.view().get(People.TYPE, ALICE.id()).orElseThrow();

        change(Samples.replace(People.TYPE, stored, stored.withRevokedAt(NOW)));

        assertThat(devices()).containsExactly("phone");
    }

    @Test
    void onlyAnUnusedInvitationWithThatNameIsWithdrawnUnlessItIsRevoked() {
        join("laptop", NOW, true);
        invite(NOW);
        Identity invited = model.view().get(Identities.TYPE, PHONE).orElseThrow();

        assertThat(withdrawn("iphone"))
                .containsExactly(
                        new Change.Delete(Enrollments.TYPE, INVITATION.id()),
                        new Change.Delete(Identities.TYPE, PHONE));
        assertThat(withdrawn("laptop")).isEmpty();
        assertThat(withdrawn("")).isEmpty();
        change(Samples.replace(Identities.TYPE, invited, invited.withDisabledAt(NOW)));
        assertThat(withdrawn("iphone")).isEmpty();
    }

    @Test
    void aUsedInvitationIsNotWithdrawn() {
        invite(NOW);
        useInvitation();

        assertThat(withdrawn("iphone")).isEmpty();
    }

    private List<Change> withdrawn(String name) {
        return DeviceInvitations.withdraw(model.view(), ALICE, name, NOW);
    }

    @Test
    void onlyDevicesThatCannotProveThemselvesCountAsApps() {
        join("laptop", NOW, true);
        join("desktop", NOW, true);
        join("tablet", NOW, false);

        assertThat(Apps.count(model.view(), COMPANY)).isOne();
    }

    @Test
    void aPersonWhoseProviderIsGoneGetsNoDevice() {
        ModelView withoutProviders = InMemoryModel.create().view();

        assertThatThrownBy(() -> DeviceInvitations.create(withoutProviders, ALICE, INVITATION, "", NOW, NOW))
                .hasMessageContaining("the provider of 'alice' does not exist");
    }

    @Test
    void aDeviceThatHasLoggedInWithoutAKeyDoesNotWaitForOne() {
        change(Devices.create(ALICE, PHONE, "phone", AuthPolicies.DEFAULT, NOW, NOW));

        assertThat(DeviceInvitations.isInvited(model.view(), stored(PHONE))).isFalse();
    }

    @Test
    void theLoginPeriodStartsAtThePersonsLogin() {
        Instant login = NOW.minusSeconds(600);
        invite(login);
        assertThat(DeviceInvitations.admits(model.view(), INVITATION)).isTrue();
        assertThat(DeviceInvitations.isInvited(model.view(), stored(PHONE))).isTrue();

        useInvitation();

        assertThat(DeviceInvitations.isInvited(model.view(), stored(PHONE))).isFalse();
        assertThat(LoginPeriods.end(model.view(), PHONE)).contains(login.plus(SsoProviders.USUAL_PERIOD));
    }

    @Test
    void anInvitationCanBeSignedAgainButNeitherExtendedNorReplaced() {
        invite(NOW);
        Enrollment signed = INVITATION.withJwt("again", NOW);
        change(Samples.replace(Enrollments.TYPE, INVITATION, signed));

        Enrollment longer = new Enrollment(
                signed.id(), signed.meta(), "ott", "secret", NOW.plusSeconds(999), "jwt", PHONE, null, null, null);
        for (Enrollment other : List.of(longer, Samples.enrollment("for-phone", "phone", "another"))) {
            assertThatThrownBy(() -> change(Samples.replace(Enrollments.TYPE, signed, other)))
                    .hasMessageContaining("logs in at a provider");
        }
        useInvitation();
        assertThatThrownBy(() -> change(Samples.put(Samples.enrollment("second", "phone", "another"))))
                .hasMessageContaining("logs in at a provider");
    }

    @Test
    void anUnusedInvitationLiftsNothingAndGoesWhenItExpires() {
        allow(PolicyType.DIAL, "#all");
        join("laptop", NOW, true);
        invite(NOW);
        assertThat(isVerified()).isTrue();
        assertThat(DeviceInvitations.due(model.view(), INVITATION.expiresAt().minusMillis(1)))
                .isEmpty();

        change(DeviceInvitations.due(model.view(), INVITATION.expiresAt()).toList());

        assertThat(devices()).containsExactly("laptop");
    }

    @Test
    void aDeviceThatEnrollsInTheLastMomentStays() {
        invite(NOW);
        List<Change> late = DeviceInvitations.due(model.view(), Instant.MAX).toList();
        useInvitation();

        assertThatThrownBy(() -> change(late)).hasCauseInstanceOf(ModelException.class);
        assertThat(DeviceInvitations.due(model.view(), Instant.MAX)).isEmpty();
        assertThat(devices()).containsExactly("phone");
    }

    @Test
    void noInvitationWorksWhileAppsAreForbidden() {
        allowApps(false);
        assertThatThrownBy(() -> invite(NOW)).hasMessageContaining("'company' does not allow OpenZiti's tunnelers");

        allowApps(true);
        invite(NOW);
        allowApps(false);

        assertThat(DeviceInvitations.admits(model.view(), INVITATION)).isFalse();
    }

    @Test
    void forbiddingAppsEndsTheirLoginsAndRestoresVerificationUntilTheyAreAllowedAgain() {
        allow(PolicyType.DIAL, "#all");
        join("laptop", NOW, true);
        join("phone", NOW, false);
        assertThat(isVerified()).isFalse();

        allowApps(false);

        assertThat(isVerified()).isTrue();
        assertThat(!Verdicts.ofNextLogin(model.view(), PHONE, NOW).holds()).isTrue();
        assertThat(!Verdicts.ofNextLogin(model.view(), new IdentityId("laptop"), NOW)
                        .holds())
                .isFalse();
        assertThatThrownBy(() -> change(Samples.replace(
                        Devices.TYPE, stored(PHONE), stored(PHONE).withLastLogin(NOW.plusSeconds(1)))))
                .hasMessageContaining("does not allow OpenZiti's tunnelers");

        allowApps(true);
        assertThat(!Verdicts.ofNextLogin(model.view(), PHONE, NOW).holds()).isFalse();
    }

    @Test
    void atTheLimitALapsedInvitationMakesRoomAndThenTheDeviceThatExpiredFirst() {
        Instant later = NOW.plus(SsoProviders.USUAL_PERIOD).plusSeconds(2);
        join("second", NOW.plusSeconds(2), true);
        join("first", NOW.plusSeconds(1), true);
        invite(NOW.plusSeconds(3));
        for (int i = 3; i < Devices.MAX_PER_PERSON; i++) {
            join("valid" + i, later, true);
        }

        for (String gone : List.of("phone", "first", "second")) {
            assertThat(devices()).contains(gone);
            join("after-" + gone, later, true);
            assertThat(devices()).hasSize(Devices.MAX_PER_PERSON).doesNotContain(gone);
        }
        assertThatThrownBy(() -> join("more", later, true)).hasMessageContaining("already has 20 devices");
    }

    private Optional<String> warning() {
        return new UnprovenDevices(model.view()).warning(ALICE.id(), DB);
    }

    @Test
    void reportsNameAnAppThatLiftsVerificationByItsGrantAlone() {
        join("phone", NOW, false);
        change(Grants.create(Samples.grant("g1", ALICE.id(), "db")));
        IdentityId phone = Devices.of(model.view(), ALICE.id()).get(0).id();
        AutoVerification rule = new AutoVerification(model.view());
        assertThat(rule.liftedBy(phone, PolicyType.DIAL)).containsExactly(DB.id());
        assertThat(rule.liftersByGrant(DB, PolicyType.DIAL)).hasSize(1).isEqualTo(rule.lifters(DB, PolicyType.DIAL));

        allow(PolicyType.DIAL, "#all");
        rule = new AutoVerification(model.view());
        assertThat(rule.liftersByGrant(DB, PolicyType.DIAL)).isEmpty();
        assertThat(rule.lifters(DB, PolicyType.DIAL)).hasSize(1);
    }

    @Test
    void aGrantOnAnAppLiftsVerificationOnlyWhileItLasts() {
        Grant grant = Samples.grant("g1", ALICE.id(), "db");
        join("laptop", NOW, true);
        join("phone", NOW, false);
        change(Grants.create(grant));
        assertThat(isVerified()).isFalse();
        assertThat(new UnprovenDevices(model.view()).of(ALICE.id(), DB)).isEmpty();
        assertThat(new AutoVerification(model.view().withExpired(Map.of(grant.id(), grant)))
                        .isLifted(DB, PolicyType.DIAL))
                .as("expired, but not yet deleted")
                .isFalse();

        change(new Change.Delete(Grants.TYPE, grant.id()));
        assertThat(isVerified()).isTrue();
    }

    @Test
    void aGrantLiftsNothingWithoutAWorkingApp() {
        join("laptop", NOW, true);
        change(Grants.create(Samples.grant("g1", ALICE.id(), "db")));
        assertThat(isVerified()).isTrue();

        join("phone", NOW, false);
        assertThat(isVerified()).isFalse();

        Person stored = model.view().get(People.TYPE, ALICE.id()).orElseThrow();
        change(Samples.replace(People.TYPE, stored, stored.withRevokedAt(NOW)));
        assertThat(isVerified()).isTrue();
    }

    @Test
    void aGrantNeverLiftsARequiredVerification() {
        join("phone", NOW, false);
        Service vault = Samples.service("vault").withMeta(DB.meta()).withEncryptionRequired(true);
        change(
                Samples.put(Samples.config("always", Verification.CONFIG_TYPE, "{}")),
                Samples.put(vault.withConfigs(List.of(new ConfigId("always")))));
        change(Grants.create(Samples.grant("g1", ALICE.id(), "vault")));

        Service stored = model.view().get(Services.TYPE, vault.id()).orElseThrow();
        assertThat(new UnprovenDevices(model.view()).warning(ALICE.id(), stored).orElseThrow())
                .contains("will not work on phone")
                .doesNotContain("hostile");
    }

    @Test
    void theApproverIsWarnedOfALiftingAlsoBeforeTheHolderHasAnApp() {
        join("laptop", NOW, true);
        assertThat(warning().orElseThrow()).contains("No trusted router leads to db", "if they add");
        assertThat(new UnprovenDevices(model.view()).warning(new IdentityId("laptop"), DB))
                .isEmpty();

        invite(NOW);
        assertThat(new UnprovenDevices(model.view()).warning(PHONE, DB)).isPresent();

        useInvitation();
        assertThat(warning().orElseThrow()).contains("could pose as iphone");

        change(Samples.replace(SsoProviders.TYPE, COMPANY, COMPANY.withAppsForbidden(true)));
        assertThat(warning()).isEmpty();
    }

    @Test
    void aGrantWorksForOurSdkWithoutTheMark() {
        Identity program = Samples.identity("program");
        change(Samples.put(program), Samples.put(Samples.certificate("of-program", "program")));
        change(Samples.put(Samples.config("always", Verification.CONFIG_TYPE, "{}")));
        Service vault = DB.withConfigs(List.of(new ConfigId("always")));
        assertThat(new UnprovenDevices(model.view()).of(program.id(), vault)).containsExactly(program);

        change(Samples.replace(Identities.TYPE, program, program.withSdkInfo(Map.of("type", "ziti-pekko-sdk"))));

        assertThat(new UnprovenDevices(model.view()).of(program.id(), vault)).isEmpty();
    }

    @Test
    void withATrustedRouterAGrantWorksOnAnAppAndLiftsNothing() {
        join("phone", NOW, false);
        change(Grants.create(Samples.grant("g1", ALICE.id(), "db")));
        change(TrustedRouters.add(model.view(), Samples.router("edge", false), "", NOW));

        assertThat(isVerified()).isTrue();

        assertThat(warning()).isEmpty();
    }
}
