package io.zitipekko.api.scim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.controller.diagnosis.Gaps;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.SampleProviders;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.id.SsoProviderId;
import io.zitipekko.actors.model.type.people.GroupNames;
import io.zitipekko.actors.model.type.people.GroupPrefixes;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.PersonNames;
import io.zitipekko.actors.model.type.people.SsoAdministrators;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.api.management.ManagementWorld;
import io.zitipekko.api.management.ManagementWorld.Answer;
import io.zitipekko.bodies.GapsBody;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whom the names of people and groups mean while providers change them. The JSON here has single quotes. */
@Tag("slow")
class NamesApiTest {

    private static final String ALICE = "alice@example.com";

    private ManagementWorld world;
    private ScimProvider company;

    @BeforeEach
    void start() {
        world = new ManagementWorld();
        post("network/apply", "{'file': {'edgeRouters': {'r1': {}}, 'identities': {'db1': {}}}}")
                .ok();
        company = new ScimProvider(
                world,
                SampleProviders.named("company")
                        .withAdminGroup("admins")
                        .withMeta(Entity.Meta.created(Instant.now(), Map.of())));
    }

    @AfterEach
    void stop() {
        world.close();
    }

    @Test
    void aPersonIsFoundByNamePresentAddressAndShortName() {
        Person alice = login("company", "a", "alice.old@example.com");
        login("company", "a", ALICE);

        for (String text : List.of("alice.old@example.com", "Alice@Example.com", "alice", "company:alice")) {
            assertThat(named(text).data().findValuesAsText("subject")).as(text).containsExactly("a");
        }
        assertThat(named("ali").data()).isEmpty();
        assertThat(post("people/revoke", "{'who': 'alice'}")
                        .data()
                        .path("provider")
                        .asText())
                .isEqualTo("company");
        assertThat(person(alice).revokedAt()).isNotNull();
    }

    @Test
    void anAddressOfTwoPeopleIsRefusedWithTextsThatWork() {
        Person first = login("company", "first", ALICE);
        login("company", "second", ALICE);

        for (Answer answer : List.of(
                named(ALICE),
                post("people/revoke", "{'who': 'alice'}"),
                post("people/invite", "{'name': 'alice', 'expiresAt': '2100-01-01T00:00:00Z'}"),
                allow("person:" + ALICE))) {
            assertThat(answer.status()).isEqualTo(400);
            assertThat(answer.text()).contains("fits 2 people", "person:" + first.id(), "person:alice@example.com-2");
        }
        allow("person:" + first.id()).ok();
        assertThat(exported()).isEqualTo("person:" + first.id());
    }

    @Test
    void aLaterProviderTakesNoNameOfTheFirst() {
        new ScimProvider(
                world, ScimProvider.later("partner").withDomains(List.of()).withAnyone(true));
        assertThat(login("partner", "p", ALICE).name()).isEqualTo("partner:" + ALICE);
        login("partner", "c", "carol@partner.test");

        assertThat(named(ALICE).text()).contains("may also mean somebody at the provider 'company'");
        assertThat(named("carol").status()).isEqualTo(400);
        assertThat(named("carol@partner.test").data().findValuesAsText("subject"))
                .containsExactly("c");
        assertThat(login("company", "a", ALICE).name()).isEqualTo(ALICE);
        assertThat(named(ALICE).text()).contains("person:company:" + ALICE, "person:partner:" + ALICE);
        assertThat(named("partner:" + ALICE).data().findValuesAsText("subject")).containsExactly("p");
    }

    @Test
    void anUnchangedFileGivesADeletedPersonsAccessOnlyToTheSameSubject() {
        Person first = login("company", "first", ALICE);
        allow("person:" + ALICE).ok();
        world.delete("people/" + first.id()).ok();
        Person second = login("company", "second", ALICE);

        assertThat(second.name()).isEqualTo(ALICE + "-2");
        for (String text : List.of(ALICE, "alice", "company:" + ALICE)) {
            assertThat(allow("person:" + text).text()).contains("once meant somebody else", ALICE + "-2");
            assertThat(named(text).data().findValuesAsText("subject")).containsExactly("second");
        }

        Person other = login("company", "b", "bob@example.com");
        world.delete("people/" + other.id()).ok();
        assertThat(login("company", "b", "bob@example.com").name()).isEqualTo("bob@example.com");
        allow("person:bob").ok();
        assertThat(allow("person:bob").data().path("changes")).isEmpty();
    }

    @Test
    void anAddressInAFileDoesNotPassToItsNextHolder() {
        login("company", "first", "a@example.com");
        login("company", "first", ALICE);
        allow("person:" + ALICE).ok();
        login("company", "first", "a@example.com");
        login("company", "second", ALICE);

        assertThat(allow("person:" + ALICE).text()).contains("once meant somebody else");
    }

    @Test
    void aLoginBreaksNoFileThatNamesAnInvitedPerson() {
        post("people/invite", "{'name': 'alice', 'expiresAt': '2100-01-01T00:00:00Z'}")
                .id();
        login("company", "a", ALICE);

        allow("person:alice").ok();
        assertThat(named("alice").text()).contains("fits 2 people");
    }

    @Test
    void noNameLooksLikeAnother() {
        assertThat(login("company", "a", "\u0430lice@example.com").name()).isEqualTo("xlice@example.com");
        assertThat(login("company", "k", "\u212Aim@example.com").name()).isEqualTo("xim@example.com");
        assertThat(login("company", "i", "иван@example.com").name()).isEqualTo("иван@example.com");
        assertThat(named("kim@example.com").data()).isEmpty();
        assertThat(post("people/invite", "{'name': 'b\u043Eb', 'expiresAt': '2100-01-01T00:00:00Z'}")
                        .text())
                .contains("mixes alphabets");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNewSubjectInheritsNothing(boolean deactivated) {
        String user = "Users/" + company.user(ALICE, "leaver");
        allow("person:" + ALICE).ok();
        PersonId leaver = company.person("leaver").id();
        company.patch(user, "{'op':'replace','path':'active','value':" + !deactivated + "}")
                .ok();

        company.send("PUT", user, "{'userName':'" + ALICE + "','externalId':'hire','active':true}")
                .ok();

        assertThat(company.person("hire").id()).isNotEqualTo(leaver);
        assertThat(allow("person:" + ALICE).status()).isEqualTo(400);
        assertThat(gap("skipped")).contains("does not inherit");
    }

    @Test
    void aCorrectedMappingKeepsWhatWasGiven() {
        String user = "Users/" + company.user(ALICE, "alice");
        allow("person:" + ALICE).ok();

        company.patch(user, "{'op':'replace','path':'externalId','value':'object-id'}")
                .ok();

        assertThat(company.person("object-id").name()).isEqualTo(ALICE);
        assertThat(exported()).isEqualTo("person:" + ALICE);
    }

    @Test
    void aGroupIsFoundByEachOfItsNamesAndByItsId() {
        String group = group("backend", "guid-1", company.user(ALICE, "a"));
        allow("group:backend").ok();
        rename(group, "platform");
        rename(group, "Sales: EMEA, north");

        for (String text : List.of("backend", "platform", "Sales: EMEA, north", "guid-1")) {
            assertThat(allow("group:" + text).ok().text()).as(text).doesNotContain("no members");
            assertThat(exported()).isEqualTo("group:backend");
            assertThat(post("people/restore", "{'who': 'group:" + text + "'}")
                            .data()
                            .path("people")
                            .asInt())
                    .isOne();
        }
        assertThat(post(
                                "people/invite",
                                "{'name': 'bob', 'localGroups': ['guid-1'], 'expiresAt': '2100-01-01T00:00:00Z'}")
                        .data()
                        .at("/person/groups"))
                .hasToString("[\"backend\"]");
    }

    @Test
    void aNameOfTwoGroupsIsRefusedWithTextsThatWork() {
        String alice = company.user(ALICE, "a");
        String old = group("eng", null, alice);
        allow("group:eng").ok();
        rename(old, "alumni");
        group("eng", null, company.user("bob@example.com", "b"));

        assertThat(allow("group:eng").text()).contains("fits 2 groups", "group:alumni", "group:eng~2");
        assertThat(post("people/revoke", "{'who': 'group:eng'}").status()).isEqualTo(400);
        assertThat(exported()).isEqualTo("group:alumni");
        assertThat(allow("group:alumni").data().path("changes")).isEmpty();
        assertThat(atLogin("alumni")).isEqualTo("eng");
        assertThat(atLogin("eng")).isEqualTo("eng~2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'servicePolicies': {'p': {'type': 'Dial', 'identityRoles': 'group:guid-1', 'serviceRoles': '#all'}}",
                "'edgeRouterPolicies': {'p': {'identityRoles': 'group:guid-1', 'edgeRouterRoles': '#all'}}",
                "'expose': {'db': {'on': 'db1', 'to': 1, 'allow': '#x', 'requesters': 'group:guid-1', 'approvers': '#x'}}",
                "'expose': {'db': {'on': 'db1', 'to': 1, 'allow': '#x', 'requesters': '#x', 'approvers': 'group:guid-1'}}"
            })
    void eachKindOfRuleKeepsAGroupThatItNamesById(String rule) {
        post("network/apply", "{'file': {" + rule + "}}").ok();

        group("Support", "guid-1", company.user(ALICE, "a"));

        assertThat(company.person("a").groups()).containsExactly("guid-1");
    }

    @Test
    void aGroupThatIsPushedAgainKeepsItsRulesAndAnotherOfItsNameGetsNone() {
        String alice = company.user(ALICE, "a");
        String group = group("backend", "guid-1", alice);
        allow("group:backend").ok();
        rename(group, "platform");
        company.send("DELETE", "Groups/" + group, "");
        assertThat(gap("groups")).contains("policy 'db.dial' has lost 'group:backend': it was deleted");
        assertThat(List.of(atLogin("platform"), atLogin("guid-1"), atLogin("backend")))
                .containsExactly("backend", "backend", "backend~2");

        String namesake = group("platform", "guid-2", alice);
        assertThat(company.person("a").groups()).containsExactly("platform~2");
        assertThat(gap("groups")).contains("write 'group:platform~2'");

        company.send("DELETE", "Groups/" + namesake, "");
        group = group("renamed meanwhile", "guid-1", alice);
        assertThat(company.person("a").groups()).containsExactly("backend");
        company.send("DELETE", "Groups/" + group, "");
        group("renamed meanwhile", null, alice);
        assertThat(company.person("a").groups()).containsExactly("backend");
        assertThat(gap("groups")).isEmpty();
    }

    @Test
    void theAdministratorsGroupAdmitsNobodyUnderAnotherName() {
        String group = group("admins", null, company.user(ALICE, "a"));
        assertThat(administers("a")).isTrue();

        rename(group, "former-admins");
        group("admins", null, company.user("bob@example.com", "b"));
        assertThat(List.of(administers("a"), administers("b"))).containsOnly(false);
        assertThat(gap("groups")).contains("now named 'former-admins'");
        assertThat(world.patch("sso-providers/company", "{\"adminGroup\":\"admins\"}")
                        .text())
                .contains("fits 2 groups");

        adminGroup("former-admins");
        assertThat(List.of(administers("a"), administers("b"))).containsExactly(true, false);
        assertThatThrownBy(() -> adminGroup("admins")).hasMessageContainingAll("'admins' fits 2 groups", "'admins~2'");
        adminGroup("admins~2");
        assertThat(List.of(administers("a"), administers("b"))).containsExactly(false, true);
        assertThat(gap("groups")).isEmpty();
    }

    @Test
    void aRemovedProvidersRulesGoToAnotherIssuerOnlyOnRequest() {
        rename(group("backend", "guid-1", company.user(ALICE, "a")), "eng");
        allow("group:eng").ok();
        allow("group:eng', 'person:alice").ok();
        new ScimProvider(world, ScimProvider.later("partner"));
        world.delete("sso-providers/partner").ok();
        world.delete("sso-providers/company?withPeople=true").ok();

        assertThat(gap("groups")).contains("its provider was removed");
        assertThat(prefix("okta", "https://okta.test", null)).isEqualTo("okta");
        assertThat(prefix("again", "https://company.test", null)).isEmpty();
        assertThat(prefix("again", "https://partner.test", null)).isEqualTo("partner");
        assertThat(GroupPrefixes.heldBack(world.model.view(), "").orElseThrow())
                .contains("policy 'db.dial'", "--replaces company");
        assertThatThrownBy(() -> prefix("okta", "https://okta.test", "nobody")).hasMessageContaining("was removed");
        assertThat(prefix("okta", "https://okta.test", "company")).isEmpty();

        company.commit(GroupPrefixes.freeNames(world.model.view(), ""));
        company = new ScimProvider(world, SampleProviders.named("okta"));
        group("eng", "another-guid", company.user(ALICE, "00u1"));
        assertThat(company.person("00u1").groups()).containsExactly("backend");
        assertThat(company.person("00u1").name()).isEqualTo(ALICE);
    }

    @Test
    void anotherIssuerWithTheRemovedProvidersNameGetsNothingFromAnUnchangedFile() {
        login("company", "a", ALICE);
        allow("group:eng', 'person:company:alice").ok();
        world.delete("sso-providers/company?withPeople=true").ok();
        new ScimProvider(world, ScimProvider.later("company").withIssuer("https://other.test"));
        login("company", "a", ALICE);

        assertThat(allow("person:company:alice").text())
                .contains("once meant somebody else")
                .doesNotContain("company:company");
    }

    @Test
    void aNewProviderAdministersWhateverAnEarlierOnesGroupWasCalled() {
        rename(group("admins", null, company.user(ALICE, "a")), "dev");
        world.delete("sso-providers/company?withPeople=true").ok();
        company = new ScimProvider(
                world,
                SampleProviders.named("okta")
                        .withAdminGroup("admins")
                        .withMeta(Entity.Meta.created(Instant.now(), Map.of())));

        assertThat(GroupNames.atLogin(world.model.view(), provider("okta"), "admins"))
                .isEqualTo("admins");
        assertThat(GroupNames.atLogin(world.model.view(), provider("okta"), "dev"))
                .isEqualTo("dev");
    }

    @Test
    void aRevokedSubjectStaysRevokedWhenItsUserMoves() {
        String user = "Users/" + company.user(ALICE, "old");
        post("people/revoke", "{'who': 'alice'}").ok();

        company.patch(user, "{'op':'replace','path':'externalId','value':'new'}")
                .ok();

        assertThat(company.person("old").revokedAt()).isNotNull();
    }

    @Test
    void theCandidatesShowWhoHasAnAddressNow() {
        Person lee = login("company", "first", "lee@example.com");
        company.user("lee.new@example.com", "first");
        company.user("lee@example.com", "second");

        assertThat(named("lee@example.com").text())
                .contains("(now lee.new@example.com, last login as lee@example.com,", "-2 (now lee@example.com,");

        world.delete("people/" + lee.id()).ok();
        assertThat(PersonNames.deleted(world.model.view(), "lee.new"))
                .contains(lee.id().value());
    }

    @Test
    void aGroupsNameAlsoSelectsThoseWhoseLoginShowedItsIdBeforeScim() {
        company.loggedIn("a", "guid-1");

        group("Support", "guid-1", company.user("bob@example.com", "b"));

        assertThat(company.person("a").groups()).containsExactly("Support");
    }

    @Test
    void theAdministratorsGroupAdmitsNobodyUnderAnotherNameAfterScimHasDeletedIt() {
        String group = group("admins", null, company.user(ALICE, "a"));
        rename(group, "former-admins");
        company.send("DELETE", "Groups/" + group, "");

        company.loggedIn("b", atLogin("former-admins"));

        assertThat(administers("b")).isFalse();
        adminGroup("former-admins");
        assertThat(administers("b")).isTrue();
    }

    @Test
    void aGroupFromALoginKeepsItsKeyAlsoIfNoRuleNamesIt() {
        company.loggedIn("a", "eng");
        String member = company.user("bob@example.com", "b");
        String group = group("eng", null, member);

        rename(group, "dev");
        company.send("DELETE", "Groups/" + group, "");
        group("eng", null, member);

        assertThat(company.person("a").groups()).containsExactly(atLogin("dev"));
        assertThat(company.person("b").groups()).containsExactly("eng~2");
    }

    private Answer post(String path, String body) {
        return world.post(path, body.replace('\'', '"'));
    }

    private Answer named(String text) {
        return world.get("named-people?name=" + URLEncoder.encode(text, StandardCharsets.UTF_8));
    }

    private Answer allow(String who) {
        return post(
                "network/apply", "{'file': {'expose': {'db': {'on': 'db1', 'to': 5432, 'allow': ['" + who + "']}}}}");
    }

    private String exported() {
        JsonNode allowed = world.get("network").data().at("/expose/db/allow");
        assertThat(allowed).hasSize(1);
        return allowed.get(0).asText();
    }

    private String gap(String name) {
        return Gaps.of(world.model.view(), Instant.now()).open().stream()
                .filter(gap -> gap.name().equals(name))
                .map(GapsBody.Gap::text)
                .collect(Collectors.joining());
    }

    private SsoProvider provider(String name) {
        return world.model
                .view()
                .get(SsoProviders.TYPE, new SsoProviderId(name))
                .orElseThrow();
    }

    private Person person(Person earlier) {
        return world.model.view().get(People.TYPE, earlier.id()).orElseThrow();
    }

    /** Stores a person as a login with a verified address does. */
    private Person login(String provider, String subject, String address) {
        Person before = People.bySubject(world.model.view(), provider, subject).orElse(null);
        PersonId id = new PersonId(UUID.randomUUID().toString());
        Person after = (before != null
                        ? before
                        : People.create(world.model.view(), id, provider(provider), subject, address, Instant.now()))
                .withEmail(address);
        company.commit(List.of(new Change.Put<>(People.TYPE, after, before)));
        return after;
    }

    private String group(String name, String externalId, String member) {
        String id = externalId == null ? "" : ",'externalId':'" + externalId + "'";
        return company.created(
                "Groups", "{'displayName':'" + name + "','members':[{'value':'" + member + "'}]" + id + "}");
    }

    private void rename(String group, String name) {
        assertThat(company.patch("Groups/" + group, "{'op':'replace','value':{'displayName':'" + name + "'}}")
                        .status())
                .isEqualTo(204);
    }

    private String atLogin(String claimed) {
        return GroupNames.atLogin(world.model.view(), provider("company"), claimed);
    }

    private boolean administers(String subject) {
        return SsoAdministrators.includes(world.model.view(), provider("company"), company.person(subject));
    }

    private void adminGroup(String group) {
        SsoProvider before = provider("company");
        company.commit(List.of(new Change.Put<>(SsoProviders.TYPE, before.withAdminGroup(group), before)));
    }

    private String prefix(String name, String issuer, String replaces) {
        return GroupPrefixes.ofNew(world.model.view(), name, issuer, Optional.ofNullable(replaces), Optional.empty());
    }
}
