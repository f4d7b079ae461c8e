package io.zitipekko.actors.model.type.people;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.SampleProviders;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Device;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.writer.Draft;
import io.zitipekko.actors.model.writer.InMemoryModel;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class FreshLoginsTest {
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

    private void addAnn(SsoProvider provider, Person ann) {
        change(Samples.put(SsoProviders.TYPE, provider), Samples.put(People.TYPE, ann));
        for (IdentityId id : List.of(LAPTOP, PHONE)) {
            change(Devices.create(ann, id, id.value(), AuthPolicies.DEFAULT, Samples.THEN, Samples.THEN));
        }
    }

    private void addAnn(SsoProvider provider) {
        addAnn(provider, FreshLogins.withAuthTime(Samples.person("ann")));
    }

    private boolean needsApproval() {
        return FreshLogins.needsApproval(view(), ann());
    }

    private void approve(Instant at) {
        change(Samples.replace(People.TYPE, ann(), FreshLogins.approved(view(), ann(), at)));
    }

    private boolean isProtected() {
        return FreshLogins.protects(view(), LAPTOP);
    }

    @Test
    void aRevocationRefusesEarlierLoginsAndThoseWithoutATime() {
        addAnn(COMPANY);
        assertThat(FreshLogins.refuses(view(), ann(), Optional.empty())).isFalse();
        assertThat(isProtected()).isFalse();

        revoke(LAPTOP);

        assertThat(isProtected()).isTrue();
        assertThat(FreshLogins.refuses(view(), ann(), Optional.of(NOW.minusSeconds(1))))
                .isTrue();
        assertThat(FreshLogins.refuses(view(), ann(), Optional.of(NOW))).isFalse();
        assertThat(FreshLogins.refuses(view(), ann(), Optional.empty())).isTrue();
        assertThat(needsApproval()).isFalse();
        assertThat(FreshLogins.onRemoval(identity(LAPTOP), NOW, view())).isEmpty();
    }

    @Test
    void aRemovalLogsOutTheBrowsersAndNoMachine() {
        addAnn(COMPANY);
        IdentityId browsers = new IdentityId("browsers");
        change(BrowserDevices.login(view(), ann(), COMPANY, browsers, Samples.THEN, Samples.THEN));

        change(FreshLogins.onRemoval(identity(LAPTOP), NOW, view()));

        assertThat(Devices.of(view(), ANN))
                .filteredOn(device -> device.loggedOutAt() != null)
                .map(Device::id)
                .containsExactly(browsers);
    }

    @Test
    void aRemovalLogsOutAnInvitationFromThePortalButNotAnAdministrators() {
        addAnn(COMPANY);
        invite("own", Samples.THEN);
        invite("given", null);

        assertThat(FreshLogins.onRemoval(identity(new IdentityId("own")), NOW, view()))
                .as("an unused invitation is on no machine")
                .isEmpty();
        change(FreshLogins.onRemoval(identity(LAPTOP), NOW, view()));

        assertThat(Devices.of(view(), ANN))
                .filteredOn(device -> device.loggedOutAt() != null)
                .map(Device::id)
                .containsExactly(new IdentityId("own"));
    }

    private void invite(String id, @Nullable Instant login) {
        change(DeviceInvitations.create(view(), ann(), Samples.enrollment(id, id, id), id, login, Samples.THEN));
    }

    @Test
    void aTemporaryLockoutIsNoTheft() {
        addAnn(COMPANY);

        change(Devices.disable(identity(LAPTOP), NOW, NOW.plusSeconds(60), view()));

        assertThat(People.loggedOutAt(ann())).isEqualTo(Instant.MIN);
        assertThat(isProtected()).isFalse();
    }

    @Test
    void withoutTheTimeEachTheftNeedsAnApprovalOfItsOwnEvenInTheSameSecond() {
        addAnn(COMPANY, Samples.person("ann"));
        assertThat(needsApproval()).isFalse();
        assertThat(FreshLogins.isApprovable(view(), ann())).isFalse();

        revoke(LAPTOP);
        assertThat(isProtected()).isFalse();
        assertThat(FreshLogins.refuses(view(), ann(), Optional.empty())).isFalse();
        assertThat(FreshLogins.isApprovable(view(), ann())).isTrue();
        assertThat(FreshLogins.waiting(view(), 1).orElseThrow()).contains("'ann'", "sso approve");

        approve(NOW);
        assertThat(FreshLogins.waiting(view(), 1)).isEmpty();

        revoke(PHONE);
        assertThat(needsApproval()).isTrue();
    }

    @Test
    void anApprovalAtAControllerWhoseClockIsBehindCounts() {
        addAnn(COMPANY, Samples.person("ann"));
        revoke(LAPTOP);

        approve(NOW.minusSeconds(30));

        assertThat(needsApproval()).isFalse();
    }

    @Test
    void anApprovalReplacesAMissingTimeButNoEarlierOne() {
        addAnn(COMPANY);
        revoke(LAPTOP);
        assertThat(FreshLogins.isApprovable(view(), ann())).isTrue();

        approve(NOW.plusSeconds(5));

        assertThat(FreshLogins.refuses(view(), ann(), Optional.empty())).isFalse();
        assertThat(FreshLogins.refuses(view(), ann(), Optional.of(NOW))).isTrue();
    }

    @Test
    void gitLabsTimeProvesNothingWhateverThePreset() {
        addAnn(COMPANY.withTrustClaims(true)
                .withEndpoints(new SsoProvider.Endpoints("https://git.example.com/oauth/discovery/keys", "a", "t")));

        revoke(LAPTOP);

        assertThat(isProtected()).isFalse();
        assertThat(needsApproval()).isTrue();
    }

    @Test
    void somebodyWhoIsRevokedWaitsForNoApproval() {
        addAnn(COMPANY, Samples.person("ann"));
        revoke(LAPTOP);

        change(Samples.replace(People.TYPE, ann(), ann().withRevokedAt(NOW)));

        assertThat(FreshLogins.waiting(view(), 1)).isEmpty();
    }

    @Test
    void aDeviceThatAnEarlierReleaseHasRevokedWithoutALogoutCountsAsStolen() {
        addAnn(COMPANY, Samples.person("ann"));
        Identity revoked = identity(LAPTOP).withDisabled(NOW, null);
        Draft draft = new Draft(Draft.assuming(view(), Samples.put(Identities.TYPE, revoked)));
        assertThat(FreshLogins.needsApproval(draft.entities(), ann())).isTrue();

        FreshLogins.onRemoval(revoked, NOW.plusSeconds(5), draft.entities()).forEach(draft::add);

        assertThat(People.loggedOutAt(draft.entities().get(People.TYPE, ANN).orElseThrow()))
                .as("so that the theft outlasts the device")
                .isAfter(NOW);
    }

    @Test
    void aLaterLogoutByAControllerThatKeepsTheApprovalNeedsANewOne() {
        addAnn(COMPANY, Samples.person("ann"));
        revoke(LAPTOP);
        approve(NOW);

        Person later = ann().withMeta(Tags.withTime(ann().meta(), "loggedOutAt", NOW.plusSeconds(1)));

        assertThat(FreshLogins.needsApproval(view(), later)).isTrue();
    }

    @Test
    void aKeyFromAfterItsDevicesLogoutMayBeAThiefs() {
        addAnn(COMPANY);
        change(Samples.put(Authenticators.TYPE, Samples.certificate("key", "laptop")));
        Device laptop = view().get(Devices.TYPE, LAPTOP).orElseThrow();

        assertThat(FreshLogins.mayBeAThiefs(view(), laptop)).isFalse();
        assertThat(FreshLogins.mayBeAThiefs(view(), laptop.withLoggedOutAt(NOW)))
                .isFalse();
        assertThat(FreshLogins.mayBeAThiefs(view(), laptop.withLoggedOutAt(Samples.THEN)))
                .isTrue();
    }
}
