package io.zitipekko.actors.model.type.people;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.SampleProviders;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Logout;
import io.zitipekko.actors.model.entity.Mfa;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.MfaId;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.type.ApiSessions;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Logouts;
import io.zitipekko.actors.model.type.Mfas;
import io.zitipekko.actors.model.type.Revocations;
import io.zitipekko.actors.model.writer.InMemoryModel;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class TotpAppsTest {
    private static final SsoProvider COMPANY = SampleProviders.named("company");
    private static final Instant NOW = Samples.THEN.plusSeconds(60);
    private static final PersonId ANN = new PersonId("ann");
    private static final IdentityId LAPTOP = new IdentityId("laptop");
    private static final IdentityId PHONE = new IdentityId("phone");

    private final InMemoryModel model = InMemoryModel.create();

    private ModelView view() {
        return model.view();
    }

    private void change(Change... changes) {
        model.propose(Samples.proposal(changes)).toCompletableFuture().join();
    }

    private void change(List<Change> changes) {
        change(changes.toArray(Change[]::new));
    }

    private Person ann() {
        return view().get(People.TYPE, ANN).orElseThrow();
    }

    private Identity identity(IdentityId id) {
        return view().get(Identities.TYPE, id).orElseThrow();
    }

    private void revoke(IdentityId id) {
        change(Devices.disable(identity(id), NOW, null, view()));
    }

    @BeforeEach
    void addAnnWithAnAppOnHerLaptop() {
        change(Samples.put(SsoProviders.TYPE, COMPANY), Samples.put(People.TYPE, Samples.person("ann")));
        for (IdentityId id : List.of(LAPTOP, PHONE)) {
            change(Devices.create(ann(), id, id.value(), AuthPolicies.DEFAULT, Samples.THEN, Samples.THEN));
        }
        addApp("first", LAPTOP);
    }

    private void addApp(String id, IdentityId device) {
        change(Samples.put(Mfas.TYPE, Samples.mfa(id, device.value()).withVerified(true)));
    }

    private static List<String> ids(List<Mfa> apps) {
        return apps.stream().map(app -> app.id().value()).toList();
    }

    @Test
    void aFurtherAppNeedsARecentCodeOfAnAppThatStillWorks() {
        Instant end = NOW.plus(TotpApps.FURTHER_APP_WITHIN);

        assertThat(TotpApps.mayAdd(view(), PHONE, null, NOW)).isFalse();
        assertThat(TotpApps.mayAdd(view(), PHONE, NOW, end.minusMillis(1))).isTrue();
        assertThat(TotpApps.mayAdd(view(), PHONE, NOW, end)).isFalse();
        assertThat(TotpApps.mayAdd(view(), PHONE, Samples.THEN, NOW)).isTrue();
        assertThat(TotpApps.mayAdd(view(), PHONE, Samples.THEN.minusSeconds(1), NOW))
                .isFalse();
        assertThat(TotpApps.mayAdd(view(), LAPTOP, NOW, NOW)).isFalse();
    }

    @Test
    void anInvitedPersonsAppsAreSharedOnlyAfterAMerge() {
        Person invited = People.create(view(), new PersonId("invited"), "annie", Samples.THEN);
        IdentityId old = new IdentityId("old");
        change(Samples.put(People.TYPE, invited));
        change(Devices.create(invited, old, "old", AuthPolicies.DEFAULT, null, Samples.THEN));
        addApp("second", old);
        assertThat(TotpApps.sharedBy(view(), old)).isEmpty();

        change(Twins.merge(view(), invited, ann(), "", NOW));

        assertThat(ids(TotpApps.working(view(), old))).containsExactly("second", "first");
    }

    @Test
    void theOnlyAppOutlastsARevocationAndADeletion() {
        revoke(LAPTOP);
        assertThat(ids(TotpApps.working(view(), PHONE))).containsExactly("first");

        change(new Change.Delete(Identities.TYPE, LAPTOP));

        assertThat(TotpApps.working(view(), ANN))
                .singleElement()
                .satisfies(app -> assertThat(TotpApps.users(view(), app)).containsExactly(PHONE));
    }

    @Test
    void aSecondRevocationRevivesNoApp() {
        addApp("second", PHONE);
        revoke(LAPTOP);
        change(new Change.Delete(Mfas.TYPE, new MfaId("second")));

        change(Devices.disable(identity(LAPTOP), NOW.plusSeconds(1), null, view()));

        assertThat(TotpApps.working(view(), ANN)).isEmpty();
    }

    @Test
    void theOnlyAppAlsoOutlastsARevocationWhileItsPersonIsDeactivated() {
        change(Samples.replace(People.TYPE, ann(), ann().withActive(false)));

        revoke(LAPTOP);

        assertThat(ids(TotpApps.working(view(), ANN))).containsExactly("first");
    }

    @Test
    void aTemporaryLockoutKeepsNoApp() {
        change(Devices.disable(identity(LAPTOP), NOW, NOW.plusSeconds(60), view()));

        assertThat(view().all(Mfas.TYPE)).map(Mfa::personId).containsOnlyNulls();
    }

    @Test
    void appsOfRevokedDevicesGiveNoCodesAndAllowNoNewOneUntilAReset() {
        addApp("second", PHONE);
        revoke(PHONE);
        assertThat(TotpApps.needsReset(view(), ann())).isFalse();
        assertThat(ids(TotpApps.working(view(), LAPTOP))).containsExactly("first");
        assertThat(ids(TotpApps.working(view(), PHONE))).containsExactly("second", "first");

        revoke(LAPTOP);
        assertThat(TotpApps.working(view(), ANN)).isEmpty();
        assertThat(TotpApps.needsReset(view(), ann())).isTrue();
        assertThat(TotpApps.has(view(), ann())).isTrue();

        change(TotpApps.reset(view(), TotpApps.of(view(), ANN), NOW));
        assertThat(TotpApps.has(view(), ann())).isFalse();
        assertThat(TotpApps.needsReset(view(), ann())).isFalse();
        assertThat(TotpApps.resetAdvice(ann())).contains("people/ann/mfa");
    }

    @Test
    void oneOfSeveralAppsGoesWithItsDevice() {
        addApp("second", PHONE);

        change(new Change.Delete(Identities.TYPE, LAPTOP));

        assertThat(ids(TotpApps.of(view(), ANN))).containsExactly("second");
    }

    @Test
    void aResetLogsOutWhateverMayRestOnACodeAndRevokesAllTokens() {
        IdentityId browsers = new IdentityId("browsers");
        change(BrowserDevices.login(view(), ann(), COMPANY, browsers, Samples.THEN, Samples.THEN));
        addLegacyLogin(PHONE, Samples.THEN);
        addLegacyLogin(LAPTOP, null);

        change(TotpApps.reset(view(), TotpApps.of(view(), ANN), NOW));

        assertThat(view().all(Logouts.TYPE)).map(Logout::id).containsExactlyInAnyOrder(PHONE, browsers);
        assertThat(revoked()).containsExactlyInAnyOrder("laptop", "phone", "browsers");
        assertThat(ann().meta().updatedAt())
                .as("the end of the portal's sessions")
                .isEqualTo(NOW);
    }

    @Test
    void aResetEndsThePortalsSessionsOfAPersonWithoutADevice() {
        change(new Change.Delete(Identities.TYPE, PHONE));
        change(new Change.Delete(Identities.TYPE, LAPTOP));

        change(TotpApps.reset(view(), TotpApps.of(view(), ANN), NOW));

        assertThat(ann().meta().updatedAt()).isEqualTo(NOW);
    }

    @Test
    void aResetLeavesAPersonWithoutAProviderAlone() {
        Person invited = People.create(view(), new PersonId("invited"), "annie", Samples.THEN);
        IdentityId old = new IdentityId("old");
        change(Samples.put(People.TYPE, invited));
        change(Devices.create(invited, old, "old", AuthPolicies.DEFAULT, null, Samples.THEN));
        addApp("second", old);

        change(TotpApps.reset(view(), TotpApps.of(view(), old), NOW));

        assertThat(view().get(People.TYPE, invited.id())).contains(invited);
    }

    private void addLegacyLogin(IdentityId device, @Nullable Instant codeAt) {
        String id = device.value();
        change(
                Samples.put(Samples.certificate(id, id)),
                Samples.put(ApiSessions.TYPE, Samples.apiSession(id, id, id).withTotpAt(codeAt)));
    }

    private List<String> revoked() {
        return view().all(Revocations.TYPE).stream()
                .map(revocation -> revocation.id().value())
                .toList();
    }
}
