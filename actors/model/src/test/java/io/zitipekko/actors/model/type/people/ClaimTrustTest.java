package io.zitipekko.actors.model.type.people;

import static io.zitipekko.actors.model.Samples.THEN;
import static io.zitipekko.actors.model.Samples.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.SampleProviders;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.entity.SsoProvider.Endpoints;
import io.zitipekko.actors.model.entity.SsoProvider.Preset;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.writer.Draft;
import io.zitipekko.actors.model.writer.InMemoryModel;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClaimTrustTest {
    /** Gitea with a rule on domains, as release 0.6.0 has stored it. */
    private static final SsoProvider OLDER = SampleProviders.named("git")
            .withEndpoints(new Endpoints("https://git.test/login/oauth/keys", "", ""))
            .withAdminGroup("admins");

    private static final Endpoints UNKNOWN = new Endpoints("https://idp.test/keys", "", "");

    private static final SsoProvider SAFE = OLDER.withPreset(Preset.GITEA)
            .withDomains(List.of())
            .withJoinGroups(List.of("acme", "labs:staff"))
            .withAdminGroup("acme:admins");

    @ParameterizedTest
    @CsvSource({
        "https://accounts.google.com, /oauth2/v3/certs, /o/oauth2/v2/auth, GOOGLE",
        "https://login.microsoftonline.com/1/v2.0, /keys, /authorize, ENTRA",
        "https://acme.okta.com, /oauth2/v1/keys, /oauth2/v1/authorize, OKTA",
        "https://idp.test/realms/acme, /certs, /auth, KEYCLOAK",
        "https://idp.test/application/o/ziti/, /jwks/, /authorize/, AUTHENTIK",
        "https://idp.test/realms/git, /login/oauth/keys, /login/oauth/authorize, GITEA",
        "https://idp.test, /oauth/v2/keys, /oauth/v2/authorize, ZITADEL",
        "https://idp.test, /oauth/v2/keys, /oauth/v2/auth, GENERIC",
        "https://idp.test, /.well-known/jwks.json, /authorize, GENERIC",
        "https://idp.test, /keys, /auth, GENERIC"
    })
    void theUrlsShowTheProduct(String issuer, String keys, String authorization, Preset preset) {
        Endpoints endpoints = new Endpoints(issuer + keys, issuer + authorization, issuer + "/token");

        assertThat(SsoProduct.recognize(new SsoProduct.Urls(issuer, endpoints, "")))
                .isEqualTo(preset);
    }

    @Test
    void onlyTheWholeNameOfAnOrganizationCounts() {
        List<String> sent = List.of("acme", "acme:x", "labs", "acme2", "acme-x:admins", "x:acme", ":acme", "Acme");

        assertThat(ClaimTrust.believed(SAFE, sent)).containsExactly("acme", "acme:x", "labs");
        assertThat(ClaimTrust.believed(SAFE.withTrustClaims(true), sent)).isEqualTo(sent);
        assertThat(ClaimTrust.believed(SAFE.withEndpoints(UNKNOWN).withPreset(Preset.ZITADEL), sent))
                .isEqualTo(sent);
        assertThat(ClaimTrust.believed(SAFE.withPreset(Preset.GENERIC), sent))
                .containsExactly("acme", "acme:x", "labs");
    }

    @Test
    void aLoginProvesOnlyTheOrganizationsThatItIsIn() {
        assertThat(ClaimTrust.unproven(SAFE, List.of("acme", "labs:x"))).isEmpty();
        assertThat(ClaimTrust.unproven(SAFE, List.of("acme:admins")).orElseThrow())
                .contains("'labs'");
    }

    @Test
    void aWholeOrganizationMayJoinOnlyWhileOneOfItsTeamsIsNamed() {
        assertThat(ClaimTrust.changed(SAFE, OLDER, false)).isEqualTo(SAFE);
        assertThatThrownBy(() -> ClaimTrust.changed(SAFE.withAdminGroup(null), SAFE, false))
                .hasMessageStartingWith("joinGroups 'acme'");
    }

    @Test
    void anOlderProviderCanLoseItsAdminGroupButGetNoOtherUnsafeRule() {
        assertThat(ClaimTrust.changed(OLDER.withAdminGroup(null), OLDER, false).preset())
                .isEqualTo(Preset.GITEA);
        for (SsoProvider unsafe : List.of(
                OLDER.withAdminGroup("root"),
                OLDER.withJoinGroups(List.of("staff")),
                OLDER.withDomains(List.of()).withAnyone(true))) {
            assertThatThrownBy(() -> ClaimTrust.changed(unsafe, OLDER, false)).hasMessageContaining("ORG:TEAM");
        }
    }

    @Test
    void forgejoKeepsItsPresetAndOnlyAnUnsafeRuleIsAProblem() {
        assertThat(ClaimTrust.recognized(SAFE.withPreset(Preset.FORGEJO)).preset())
                .isEqualTo(Preset.FORGEJO);
        assertThat(ClaimTrust.advice(OLDER)).isPresent();
        assertThat(List.of(SAFE, OLDER.withTrustClaims(true), SampleProviders.named("other")))
                .allMatch(provider -> ClaimTrust.advice(provider).isEmpty());
    }

    @Test
    void aRefusalNamesTheSettingAndAReportTheWayOut() {
        assertThatThrownBy(() -> ClaimTrust.check(SAFE.withAnyone(true))).hasMessageStartingWith("anyone");
        assertThatThrownBy(() -> ClaimTrust.check(OLDER.withPreset(Preset.GITEA)))
                .hasMessageStartingWith("domains");
        assertThatThrownBy(() -> ClaimTrust.check(
                        SAFE.withJoinGroups(List.of("acme:staff")).withAdminGroup(":admins")))
                .hasMessageStartingWith("adminGroup");
        assertThat(ClaimTrust.advice(OLDER).orElseThrow()).contains("counts only in part", "ORG:TEAM");
    }

    @Test
    void theCautionSaysWhatIsBelieved() {
        SsoProvider okta = SampleProviders.named("okta").withPreset(Preset.OKTA);

        assertThat(ClaimTrust.caution(SAFE).orElseThrow()).contains("Only the groups of acme and labs count");
        assertThat(ClaimTrust.caution(SAFE.withTrustClaims(true)).orElseThrow()).contains("believes");
        assertThat(ClaimTrust.caution(OLDER).orElseThrow()).doesNotContain("Only the groups");
        assertThat(ClaimTrust.caution(okta)).isEmpty();
        assertThat(ClaimTrust.caution(okta.withAnyone(true))).contains("Whoever can sign up there may join.");
    }

    @Test
    void onlyALoginsAddressShowsThatAProductWasSetUpToProveThem() {
        SsoProvider pocket = SAFE.withEndpoints(UNKNOWN).withPreset(Preset.POCKET_ID);
        Draft draft = new Draft(InMemoryModel.create().view());
        draft.add(put(SsoProviders.TYPE, pocket));
        draft.add(person(draft, pocket, "ann", null, "ann@example.com"));
        draft.add(person(draft, pocket, "bob", "bob", null));

        assertThat(ClaimTrust.provesAddresses(draft.view(), pocket)).isFalse();
        assertThat(ClaimTrust.provesAddresses(draft.view(), pocket.withDomains(List.of("example.com"))))
                .isTrue();
        assertThat(ClaimTrust.provesAddresses(draft.view(), pocket.withPreset(Preset.DEX)))
                .isTrue();

        draft.add(person(draft, pocket, "eve", "eve", "eve@example.com"));
        assertThat(ClaimTrust.provesAddresses(draft.view(), pocket)).isTrue();
        assertThat(ClaimTrust.provesAddresses(draft.view(), SAFE)).isFalse();
    }

    @Test
    void whatEarlierLoginsHaveClaimedEndsWithTheTrust() {
        Draft draft = new Draft(InMemoryModel.create().view());
        draft.add(put(SsoProviders.TYPE, OLDER));
        draft.add(person(draft, OLDER, "ann", null, "ann@example.com"));
        draft.add(person(draft, OLDER, "eve", "eve", "boss@example.com", "acme%3Astaff", "oncall"));

        assertThat(ClaimTrust.after(List.of(put(SsoProviders.TYPE, OLDER.withTrustClaims(true))), draft.entities()))
                .isEmpty();
        assertThat(ClaimTrust.after(List.of(put(SsoProviders.TYPE, SAFE)), draft.entities()))
                .singleElement()
                .satisfies(change -> {
                    Person eve = (Person) ((Change.Put<?>) change).entity();
                    assertThat(eve.email()).isNull();
                    assertThat(eve.groups()).containsExactly("acme%3Astaff");
                });
    }

    /** Without a subject, the person is only prepared. */
    private static Change person(
            Draft draft, SsoProvider provider, String name, String subject, String address, String... groups) {
        return put(
                People.TYPE,
                People.create(draft.view(), new PersonId(name), provider, subject, name, THEN)
                        .withEmail(address)
                        .withLoginGroups(Set.of(groups)));
    }
}
