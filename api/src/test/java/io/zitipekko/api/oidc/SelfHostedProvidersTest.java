package io.zitipekko.api.oidc;

import static io.zitipekko.api.oidc.SsoNetwork.refusal;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.nimbusds.jwt.JWTClaimsSet;
import io.zitipekko.actors.controller.diagnosis.Gaps;
import io.zitipekko.actors.controller.settings.GatewaySettings;
import io.zitipekko.actors.controller.settings.PublicName;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.entity.SsoProvider.Preset;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.id.SsoProviderId;
import io.zitipekko.actors.model.policy.verdict.EndCause;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.PersonRoles;
import io.zitipekko.actors.model.type.people.ClaimTrust;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.GroupNames;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.PersonNames;
import io.zitipekko.actors.model.type.people.ProviderUpgrade;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.actors.model.type.people.Twins;
import io.zitipekko.actors.model.type.people.Written;
import io.zitipekko.actors.model.type.web.WebDomain;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.oidc.LoginClient.Answer;
import io.zitipekko.api.oidc.SsoNetwork.Provider;
import io.zitipekko.bodies.GapsBody;
import io.zitipekko.provider.SelfHosted;
import io.zitipekko.transport.address.HostPort;
import io.zitipekko.transport.identity.LoginNonce.Purpose;
import io.zitipekko.transport.pki.KeyPairs;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A claim that a provider's users control opens nothing, and each product's form of groups works. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class SelfHostedProvidersTest {
    private static final String TEAMS = "'joinGroups':['acme:staff'],'adminGroup':'acme:admins'";
    private static final String README = "'domains':['example.com'],'adminGroup':'admins'";

    private SsoNetwork net;

    @BeforeAll
    void start() {
        // Only a world with a public name answers for its status.
        net = new SsoNetwork(new OidcWorld(Optional.of(new PublicName(
                HostPort.parse("net.example.com:443"),
                HostPort.parse("127.0.0.1:443"),
                new PublicName.Files("unused", "unused"),
                GatewaySettings.of(new WebDomain("net.example.com", 443, Set.of()))))));
    }

    @AfterAll
    void stop() {
        net.close();
    }

    @ParameterizedTest
    @CsvSource({
        "GITEA, acme:staff, gitea, groups, email profile groups",
        "GITLAB, acme/staff, gitlab, groups_direct, email profile",
        "ZITADEL, staff, zitadel, urn:zitadel:iam:org:project:roles, email profile",
        "DEX, staff, dex, groups, email profile groups",
        "AUTHELIA, staff, authelia, groups, email profile groups",
        "POCKET_ID, staff, pocket-id, groups, email profile groups",
        "KANIDM, staff, kanidm, groups, email profile groups_name"
    })
    void aProductIsRecognizedByItsDocumentAndItsGroupsWork(
            SelfHosted product, String group, String preset, String claim, String scopes) {
        Provider company = net.add(settings(product, "'joinGroups':['" + group + "'],'adminGroup':'" + group + "'"));

        assertThat(stored(company).preset().word()).isEqualTo(preset);
        assertThat(stored(company).groupsClaim()).isEqualTo(claim);
        assertThat(stored(company).scopes()).containsExactly(scopes.split(" ", -1));
        assertThat(administer(company, product.groups(List.of(group)))).isEmpty();
        assertThat(administer(company, product.groups(List.of("other")))).isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "GITEA | 'anyone':true | replace --anyone by --group ORG:TEAM",
                "GITEA | " + README + " | replace --domain by --group ORG:TEAM",
                "GITEA | 'domains':['example.com'],'joinGroups':['acme:staff'] | replace --domain",
                "GITEA | 'joinGroups':['staff'] | create 'staff': use --group ORG:TEAM",
                "GITEA | 'joinGroups':['acme:staff',':staff'] | create ':staff'",
                "GITEA | 'joinGroups':['acme:staff'],'adminGroup':'admins' | create 'admins'",
                "GITLAB | 'anyone':true | --group GROUP/SUBGROUP",
                "GITLAB | 'domains':['example.com'] | --group GROUP/SUBGROUP",
                "GITLAB | 'joinGroups':['acme/staff'],'adminGroup':'acme:admins' | create 'acme:admins'",
                "ZITADEL | 'anyone':true | --group with a role",
                "ZITADEL | 'domains':['example.com'] | --group with a role"
            })
    void anUnsafeRuleIsRefusedByEveryRouteAndTheSafeOneIsNamed(SelfHosted product, String rule, String advice) {
        ObjectNode unsafe = settings(product, rule);
        String team = product == SelfHosted.GITLAB ? "acme/staff" : "acme:staff";
        Provider company = net.add(settings(product, "'joinGroups':['" + team + "']"));

        assertThat(List.of(
                        net.manage("POST", "", unsafe),
                        net.manage("POST", "/trial", unsafe),
                        net.manage(
                                "PATCH",
                                "/" + company.id,
                                json("'joinGroups':[]").setAll(json(rule)))))
                .allSatisfy(
                        answer -> assertThat(refusal(answer)).startsWith("400").contains(advice, "--trust-claims"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"generic", "keycloak", "dex", "zitadel", "gitlab"})
    void anotherPresetDoesNotHideTheProduct(String preset) {
        assertThat(refusal(net.manage(
                        "POST", "", settings(SelfHosted.GITEA, README).put("preset", preset))))
                .contains("ORG:TEAM");
        assertThat(stored(net.add(settings(SelfHosted.GITEA, TEAMS).put("preset", preset)))
                        .preset())
                .isEqualTo(Preset.GITEA);
    }

    @Test
    void aPresetProtectsAProductThatIsNotRecognizedAndOtherwiseTheAnswerWarns() {
        net.idp.product = Optional.empty();
        ObjectNode settings = net.settings().setAll(json(README));

        assertThat(refusal(net.manage("POST", "", settings.deepCopy().put("preset", "forgejo"))))
                .contains("ORG:TEAM");
        assertThat(net.manage("POST", "/trial", settings)
                        .json()
                        .at("/data/caution")
                        .asText())
                .contains("believes this provider's addresses and groups");
    }

    @Test
    void onlyTheGroupsOfAnOrganizationInTheSettingsCount() {
        Provider company = net.add(settings(SelfHosted.GITEA, "'joinGroups':['acme'],'adminGroup':'acme:admins'"));

        assertThat(join(company, groups("acme", "acme:staff", "oncall", "oncall:owners", "acme2:admins")))
                .isEmpty();

        String prefix = stored(company).groupPrefix();
        assertThat(company.person("erin").groups())
                .map(key -> key.replaceFirst("^" + prefix + ":", ""))
                .containsExactlyInAnyOrder("acme", "acme%3Astaff");
    }

    @Test
    void aMemberOfAGitLabGroupIsNotInItsSubgroups() {
        Provider company = net.add(settings(SelfHosted.GITLAB, "'joinGroups':['acme'],'adminGroup':'acme/admins'"));
        Map<String, Object> inherited =
                Map.of("groups_direct", List.of("acme"), "groups", List.of("acme", "acme/admins"));

        assertThat(join(company, inherited)).isEmpty();
        assertThat(administer(company, inherited)).contains("not in the administrators' group");
    }

    @Test
    void kanidmsGroupsHaveTheirNamesAlsoWithoutTheScopeForThose() {
        Provider company = net.add(settings(SelfHosted.KANIDM, "'anyone':true,'adminGroup':'admins'"));

        assertThat(administer(company, groups("00000000-0000-0000-0000-000000000035", "admins@idm.example.com")))
                .isEmpty();
    }

    @Test
    void aTrialMustShowThatTheOrganizationIsTaken() {
        ObjectNode settings = settings(SelfHosted.GITEA, "'joinGroups':['acme:staff'],'adminGroup':'amce:admins'");

        assertThat(refusal(trial(settings, groups("acme", "acme:staff")))).contains("not in the organization 'amce'");
        JsonNode passed = trial(settings.put("adminGroup", "acme:admins"), groups("acme", "acme:staff", "hobby"))
                .json();
        assertThat(passed.at("/data/login/advice").asText()).contains("do not count", "hobby");
        assertThat(passed.at("/data/caution").asText()).contains("Only the groups of acme count");
    }

    @ParameterizedTest
    @EnumSource(names = {"GITEA", "GITLAB", "ZITADEL"})
    void aChosenAddressNeitherNamesNorClaimsAnybody(SelfHosted product) {
        String team = product == SelfHosted.GITLAB ? "acme/staff" : "acme:staff";
        Provider company = net.add(settings(product, "'joinGroups':['" + team + "']"));
        Person prepared = People.create(
                        net.world.model.view(),
                        new PersonId("prepared-" + product),
                        stored(company),
                        null,
                        "erin@example.com",
                        Instant.now())
                .withEmail("erin@example.com");
        net.world.change(new Change.Put<>(People.TYPE, prepared, null));

        assertThat(join(company, product.groups(List.of(team)))).isEmpty();

        assertThat(company.person("erin").id()).isNotEqualTo(prepared.id());
        assertThat(company.person("erin").email()).isNull();
        assertThat(company.person("erin").name()).doesNotContain("@");
        assertThat(ClaimTrust.provesAddresses(net.world.model.view(), stored(company)))
                .isFalse();
    }

    @Test
    void aUserNameThatHasPassedToAnotherAccountChangesNothing() {
        Provider company = net.add(settings(SelfHosted.GITEA, TEAMS));
        String at = "person:" + stored(company).name() + ":";
        joinAs(company, "1", "hank");
        joinAs(company, "1", "henry");
        joinAs(company, "2", "Hank");
        String second = company.person("2").name();

        for (String action : List.of("revoke", "logout", "undo-revocation")) {
            assertThat(List.of(act(action, at + "hank"), act(action, "person:hank")))
                    .allSatisfy(told -> assertThat(told)
                            .contains("fits 2 people", company.person("1").id().value(), "user name henry", second));
        }
        assertThat(company.person("1").revokedAt()).isNull();
        assertThat(PersonNames.find(
                        net.world.model.view(), company.person("1").id().value(), Written.EARLIER))
                .as("the id that the refusal names, in a network file")
                .contains(company.person("1"));

        joinAs(company, "2", "harry");
        assertThat(act("revoke", at + "hank")).isEmpty();
        assertThat(company.person("1").revokedAt()).isNotNull();
        assertThat(company.person("2").revokedAt()).isNull();
    }

    @Test
    void aChosenUserNameSelectsNobodyAndCannotPassForAnAddress() {
        Provider company = net.add(settings(SelfHosted.DEX, "'anyone':true"));
        joinAs(company, "1", "ivy");
        joinAs(company, "2", "boss");
        String at = stored(company).name() + ":";
        Person ivy = company.person("1");

        assertThat(People.byIdOrName(net.world.model.view(), at + "boss")).isEmpty();
        assertThat(act("revoke", "person:" + at + "boss"))
                .contains("is no identity or person", company.person("2").name(), "user name boss");

        joinAs(company, "2", ivy.email());
        assertThat(People.byIdOrName(net.world.model.view(), at + ivy.email())).contains(ivy);
        assertThat(act("revoke", "person:" + at + "1")).contains("fits 2 people");
        assertThat(PersonNames.find(net.world.model.view(), at + "1", Written.EARLIER))
                .as("a network file")
                .contains(ivy);
    }

    @Test
    void aNameThatUsersChooseLeadsToNoMergeWithoutTheAdministratorsWord() {
        Provider company = net.add(settings(SelfHosted.GITEA, TEAMS));
        Person invited = People.create(net.world.model.view(), new PersonId("judy"), "judy@example.com", Instant.now());
        net.world.change(new Change.Put<>(People.TYPE, invited, null));
        joinAs(company, "1", "judy");
        Person known = company.person("1");

        assertThat(gap("twins")).contains("judy@example.com", "choose").doesNotContain("sso merge judy");
        assertThatThrownBy(() -> Twins.merge(net.world.model.view(), invited, known, "", Instant.now()))
                .hasMessageContaining("--provider " + stored(company).name());
        assertThat(Twins.merge(
                        net.world.model.view(), invited, known, stored(company).name(), Instant.now()))
                .isNotEmpty();
    }

    @Test
    void statusNamesAProviderWhoseClaimsAreTrusted() {
        try (SsoNetwork own = new SsoNetwork()) {
            own.idp.product = Optional.of(SelfHosted.GITEA);
            Provider company = own.add(own.settings().setAll(json(TEAMS)));
            assertThat(gap(own, "claims")).isEmpty();

            own.manage("PATCH", "/" + company.id, Json.object().put("trustClaims", true));

            assertThat(gap(own, "claims")).contains("sso update NAME");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "sharedTotp, false, people/ID/mfa",
        "freshLogin, false, sso approve",
        "keepLocalGroups, true, use a group"
    })
    void aFormerSwitchIsRefusedWithWhatToDoInstead(String setting, boolean unsafe, String advice) {
        ObjectNode settings = settings(SelfHosted.GITEA, TEAMS);
        assertThat(refusal(net.manage("POST", "", settings.deepCopy().put(setting, unsafe))))
                .startsWith("400")
                .contains(setting, advice);

        Provider company = net.add(settings.put(setting, !unsafe));

        assertThat(change(company, "'" + setting + "':" + unsafe))
                .startsWith("400")
                .contains(setting, advice);
    }

    @Test
    void aTrialNamesTheGroupThatDiffersOnlyInCase() {
        Map<String, Object> sent = groups("Acme", "Acme:staff");

        assertThat(refusal(trial(settings(SelfHosted.GITEA, TEAMS), sent))).contains("Did you mean 'Acme'?");
        assertThat(trial(settings(SelfHosted.GITEA, "'joinGroups':['Acme:Staff']"), sent)
                        .json()
                        .at("/data/login/advice")
                        .asText())
                .contains("'Acme:Staff'", "Did you mean 'Acme:staff'?");
    }

    @Test
    void statusSuggestsNoGroupThatIsUnsafeOrOnlyLooksLikeAnotherProviders() {
        try (SsoNetwork own = new SsoNetwork()) {
            own.idp.product = Optional.of(SelfHosted.GITEA);
            own.add(own.settings().setAll(json(TEAMS)));
            Person local = People.create(own.world.model.view(), new PersonId("kim"), "kim", Instant.now());
            own.world.change(new Change.Put<>(People.TYPE, local.withLocalGroups(Set.of("admins")), null));
            assertThat(gap(own, "empty")).contains("'acme:admins'").doesNotContain("Did you mean");

            Provider second = own.add(own.settings().setAll(json("'joinGroups':['Labs:admins']")));
            JWTClaimsSet.Builder claims = own.idp
                    .claims("", "erin", Instant.now())
                    .issuer(second.issuer)
                    .claim("nonce", "random")
                    .claim("groups", List.of("Labs:admins"));
            assertThat(refusal(own.enroll(own.idp.sign(claims), KeyPairs.p256())))
                    .isEmpty();
            String policy = "'name':'p','type':'Dial','semantic':'AnyOf','identityRoles':['#group:Labs%3Aadmins']";
            assertThat(refusal(own.administer("POST", "service-policies", json(policy))))
                    .isEmpty();

            assertThat(gap(own, "empty"))
                    .contains("Did you mean 'group:"
                            + second.person("erin").groups().iterator().next() + "'?")
                    .doesNotContain("'group:admins'");
        }
    }

    @Test
    void aRuleForATeamGetsOnlySuggestionsThatTheProviderCanFill() {
        try (SsoNetwork own = new SsoNetwork()) {
            own.idp.product = Optional.of(SelfHosted.GITEA);
            Provider company = own.add(own.settings().setAll(json("'joinGroups':['Acme:staff']")));
            Person local = People.create(own.world.model.view(), new PersonId("kim"), "kim", Instant.now());
            own.world.change(
                    new Change.Put<>(People.TYPE, local.withLocalGroups(Set.of("admins", "Acme%3AAdmins")), null));
            String policy = "'name':'p','type':'Dial','semantic':'AnyOf','identityRoles':['#group:Acme%3Aadmins']";
            assertThat(refusal(own.administer("POST", "service-policies", json(policy))))
                    .isEmpty();
            assertThat(gap(own, "empty")).contains("policy 'p'").doesNotContain("Did you mean");

            own.manage("PATCH", "/" + company.id, json("'joinGroups':['Acme:Staff']"));

            assertThat(gap(own, "empty")).contains("Did you mean 'Acme:staff'?");
            assertThat(own.administer("GET", "sso-providers/" + company.id, Json.object())
                            .json()
                            .at("/data/caution")
                            .asText())
                    .contains("No login has the group 'Acme:Staff'", "write 'Acme:staff'");
            assertThat(refusal(own.manage("PATCH", "/" + company.id, json("'joinGroups':['Acme:staff']"))))
                    .isEmpty();
        }
    }

    @Test
    void aForcedProviderTakesAnOrganizationsNameAndStoredRulesKeepTheirGroup() {
        try (SsoNetwork own = new SsoNetwork()) {
            own.add(own.settings().put("anyone", true));
            String policy = "'name':'p','type':'Dial','semantic':'AnyOf','identityRoles':['#group:acme%3Aeng']";
            own.administer("POST", "service-policies", json(policy));
            ObjectNode second = own.settings().put("anyone", true).put("name", "acme");
            assertThat(refusal(own.manage("POST", "", second))).contains("--force", "as 'group:acme%3Aeng'");

            own.add(second.put("force", true));

            ModelView view = own.world.model.view();
            assertThat(PersonRoles.groups(view).map(PersonRoles.Use::key)).containsExactly("acme%3Aeng");
            assertThat(GroupNames.find(view, "acme%3Aeng", Written.EARLIER)).isEqualTo("acme%3Aeng");
            assertThat(GroupNames.find(view, "acme:eng", Written.EARLIER)).isEqualTo("acme:eng");
        }
    }

    @Test
    void aLocalGroupEndsWithTheProviders() {
        Provider company = net.add(settings(SelfHosted.DEX, "'anyone':true,'adminGroup':'admins'"));
        assertThat(join(company, groups())).isEmpty();
        String admins = GroupNames.atLogin(net.world.model.view(), stored(company), "admins");
        String erin = "people/" + company.person("erin").id();
        net.administer("PATCH", erin, json("'localGroups':['" + admins + "']"));
        assertThat(join(company, groups("admins"))).isEmpty();
        assertThat(net.administer("GET", erin, Json.object()).json().at("/data/localGroups"))
                .isEmpty();

        assertThat(administer(company, groups())).contains("not in the administrators' group");
    }

    private String gap(String name) {
        return gap(net, name);
    }

    private static String gap(SsoNetwork network, String name) {
        return Gaps.of(network.world.model.view(), Instant.now()).open().stream()
                .filter(gap -> gap.name().equals(name))
                .map(GapsBody.Gap::text)
                .collect(Collectors.joining());
    }

    private void joinAs(Provider company, String subject, String userName) {
        Map<String, Object> claims = Map.of(
                "sub",
                subject,
                "email",
                subject + "@example.com",
                "preferred_username",
                userName,
                "groups",
                List.of("acme:staff"));
        assertThat(join(company, claims)).isEmpty();
    }

    private String act(String action, String who) {
        return refusal(net.administer("POST", "people/" + action, Json.object().put("who", who)));
    }

    @Test
    void aProductThatNeedsASettingProvesAddressesOnceALoginHas() {
        Provider company = net.add(settings(SelfHosted.POCKET_ID, "'anyone':true"));
        assertThat(ClaimTrust.provesAddresses(net.world.model.view(), stored(company)))
                .isFalse();

        join(company, groups());

        assertThat(ClaimTrust.provesAddresses(net.world.model.view(), stored(company)))
                .isTrue();
    }

    @Test
    void theSwitchBelievesAllClaimsAndCannotBeTakenFromAnUnsafeRule() {
        Provider company = net.add(settings(SelfHosted.GITEA, README).put("trustClaims", true));

        assertThat(administer(company, groups("admins"))).isEmpty();
        assertThat(company.person("erin").email()).isEqualTo("erin@example.com");
        assertThat(problems(company)).isEmpty();
        assertThat(change(company, "'trustClaims':false")).contains("ORG:TEAM");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "GITEA | " + README + " | admins",
                "GITEA | 'anyone':true,'adminGroup':'acme:admins' | evil:admins",
                "GITEA | 'joinGroups':['admins'],'adminGroup':'admins' | admins",
                "GITLAB | " + README + " | admins",
                "ZITADEL | " + README + " | admins"
            })
    void aStrangerGetsNothingFromTheRuleOfAnOlderRelease(SelfHosted product, String rule, String made) {
        Provider company = storedAsByAnOlderRelease(trusting(product, rule));
        // Zitadel's users cannot make a role.
        Map<String, Object> claims = product == SelfHosted.ZITADEL ? groups() : groups(made);

        assertThat(join(company, claims)).contains("no group that may join");
        assertThat(administer(company, claims)).contains("no group that may join");
    }

    @Test
    void theUpgradeEndsWhatAStrangerHasAndASafeRuleLetsAColleagueBackIn() {
        Provider company = trusting(SelfHosted.GITEA, README);
        assertThat(join(company, groups("admins"))).isEmpty();
        String session = net.administer(
                        token(company.issuer, net.world.nonce(Purpose.ADMINISTER, Optional.empty()), groups("admins")))
                .json()
                .at("/data/token")
                .asText();
        assertThat(administers(session)).isTrue();

        String notices = upgrade(company);

        assertThat(notices)
                .containsPattern("administrators: '[^']*erin@example.com'")
                .containsPattern("out: '[^']*erin@example.com'");
        assertThat(administers(session)).isFalse();
        assertThat(Devices.of(net.world.model.view(), company.person("erin").id()))
                .singleElement()
                .satisfies(device -> assertThat(Verdicts.ofNextLogin(net.world.model.view(), device.id(), Instant.now())
                                .cause())
                        .contains(EndCause.MAY_NOT_JOIN));
        assertThat(problems(company))
                .singleElement()
                .asString()
                .contains("ORG:TEAM", "erin@example.com", "--trust-claims");
        assertThat(change(company, "'loginPeriodSeconds':3600," + README)).isEmpty();
        assertThat(change(company, "'adminGroup':'root'")).contains("ORG:TEAM");

        assertThat(change(company, "'domains':[]," + TEAMS)).isEmpty();
        assertThat(problems(company)).isEmpty();
        assertThat(join(company, groups("admins"))).isNotEmpty();
        assertThat(administer(company, groups("acme:staff", "acme:admins"))).isEmpty();
    }

    private boolean administers(String session) {
        return net.nobody
                        .get("/edge/management/v1/identities", "zt-session", session)
                        .status()
                == 200;
    }

    @Test
    void aMemberOfTheOrganizationStaysInUnderAnUnsafeRuleWhoseDomainStillNarrows() {
        Provider company = trusting(SelfHosted.GITEA, "'domains':['example.com'],'adminGroup':'acme:admins'");
        assertThat(join(company, groups("acme:admins", "oncall"))).isEmpty();

        assertThat(upgrade(company)).doesNotContain("erin");

        Person erin = company.person("erin");
        assertThat(erin.email()).isNull();
        IdentityId device =
                Devices.of(net.world.model.view(), erin.id()).getFirst().id();
        assertThat(Verdicts.ofNextLogin(net.world.model.view(), device, Instant.now())
                        .holds())
                .isTrue();
        assertThat(net.world
                        .model
                        .view()
                        .get(Identities.TYPE, device)
                        .orElseThrow()
                        .roleAttributes())
                .anyMatch(attribute -> attribute.endsWith("admins"))
                .noneMatch(attribute -> attribute.endsWith("oncall"));
        assertThat(administer(company, groups("acme:admins"))).isEmpty();
        assertThat(join(company, Map.of("groups", List.of("acme:admins"), "email", "erin@example.org")))
                .contains("may not join");
    }

    @Test
    void whoeverMayHaveClaimedAPreparedPersonLosesItsRightsUntilTheyAreGivenAgain() {
        Provider company = trusting(SelfHosted.GITEA, TEAMS);
        ObjectNode local = Json.object();
        Stream.of("acme:staff", "acme:admins")
                .map(group -> GroupNames.atLogin(net.world.model.view(), stored(company), group))
                .forEach(local.putArray("localGroups")::add);
        ObjectNode prepared = local.deepCopy()
                .put("name", "boss@example.com")
                .put("provider", stored(company).name());
        assertThat(refusal(net.administer("POST", "people/prepare", prepared))).isEmpty();
        assertThat(administer(company, Map.of("email", "boss@example.com", "groups", List.of())))
                .isEmpty();

        assertThat(upgrade(company)).contains("boss@example.com", "update person");

        assertThat(administer(company, groups())).isNotEmpty();
        net.administer("PATCH", "people/" + company.person("erin").id(), local);
        assertThat(administer(company, groups())).isEmpty();
    }

    @Test
    void trustingTheClaimsAfterTheUpgradeLetsEverybodyLogInAgain() {
        Provider company = trusting(SelfHosted.GITEA, README);
        assertThat(administer(company, groups("admins"))).isEmpty();
        upgrade(company);

        assertThat(change(company, "'trustClaims':true")).isEmpty();

        assertThat(problems(company)).isEmpty();
        assertThat(administer(company, groups("admins"))).isEmpty();
        assertThat(ProviderUpgrade.of(net.world.model.view(), stored(company), List.of(), Instant.now()))
                .isEmpty();
    }

    /** It believes all claims, as release 0.6.0 did. */
    private Provider trusting(SelfHosted product, String rule) {
        return net.add(settings(product, rule).put("preset", "generic").put("trustClaims", true));
    }

    private Provider storedAsByAnOlderRelease(Provider company) {
        net.world.change(new Change.Put<>(SsoProviders.TYPE, stored(company).withTrustClaims(false), stored(company)));
        return company;
    }

    /** Returns the notices. */
    private String upgrade(Provider company) {
        SsoProvider trusting = stored(company);
        ProviderUpgrade upgrade = ProviderUpgrade.of(
                        net.world.model.view(), trusting.withTrustClaims(false), List.of(), Instant.now())
                .orElseThrow();
        net.world.change(upgrade.changes().stream()
                .map(change -> change instanceof Change.Put<?> put && put.entity() instanceof SsoProvider upgraded
                        ? new Change.Put<>(SsoProviders.TYPE, upgraded, trusting)
                        : change)
                .toArray(Change[]::new));
        return String.join("\n", upgrade.notices());
    }

    /** What {@code status} says about this provider. */
    private List<String> problems(Provider company) {
        JsonNode health = net.administer("GET", "diagnosis/status?limit=500", Json.object())
                .json()
                .at("/data/providers");
        assertThat(health.path("total").asInt()).isPositive();
        return health.path("problems")
                .valueStream()
                .filter(problem ->
                        problem.path("name").asText().equals(stored(company).name()))
                .map(problem -> problem.path("text").asText())
                .toList();
    }

    private ObjectNode settings(SelfHosted product, String rule) {
        net.idp.product = Optional.of(product);
        return net.settings().setAll(json(rule));
    }

    private static ObjectNode json(String members) {
        return (ObjectNode) Json.read(("{" + members.replace('\'', '"') + "}").getBytes(UTF_8));
    }

    private static Map<String, Object> groups(String... names) {
        return Map.of("groups", List.of(names));
    }

    private SsoProvider stored(Provider company) {
        return net.world
                .model
                .view()
                .get(SsoProviders.TYPE, new SsoProviderId(company.id))
                .orElseThrow();
    }

    private String change(Provider company, String members) {
        return refusal(net.manage("PATCH", "/" + company.id, json(members)));
    }

    /** Erin's, whose address the provider calls verified. */
    private String token(String issuer, String nonce, Map<String, Object> groups) {
        JWTClaimsSet.Builder claims = net.idp
                .claims("", "erin", Instant.now())
                .issuer(issuer)
                .claim("nonce", nonce)
                .claim("groups", null);
        groups.forEach(claims::claim);
        return net.idp.sign(claims);
    }

    private Answer trial(ObjectNode settings, Map<String, Object> groups) {
        String token = token(settings.path("issuer").asText(), "trial", groups);
        return net.manage("POST", "/trial", settings.deepCopy().put("token", token));
    }

    private String join(Provider company, Map<String, Object> groups) {
        return refusal(net.enroll(token(company.issuer, "random", groups), KeyPairs.p256()));
    }

    private String administer(Provider company, Map<String, Object> groups) {
        return refusal(
                net.administer(token(company.issuer, net.world.nonce(Purpose.ADMINISTER, Optional.empty()), groups)));
    }
}
