package io.zitipekko.api.scim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zitipekko.actors.controller.diagnosis.Gaps;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.SampleProviders;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.type.ServicePolicies;
import io.zitipekko.actors.model.type.people.GroupNames;
import io.zitipekko.actors.model.type.people.GroupPrefixes;
import io.zitipekko.actors.model.type.people.Groups;
import io.zitipekko.actors.model.type.people.SsoAdministrators;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.api.management.ManagementWorld;
import io.zitipekko.api.management.ManagementWorld.Answer;
import io.zitipekko.bodies.GapsBody;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A text means one group before and after it has members, and a rule whose group nobody has is named. JSON has single quotes here. */
class GroupSpellingsTest {
    private final ManagementWorld world = new ManagementWorld();
    private final SsoProvider settings = SampleProviders.justAddedWithAdmins("company");
    private final ScimProvider company = new ScimProvider(world, settings);

    @BeforeEach
    void addHost() {
        apply("'edgeRouters': {'r1': {}}, 'identities': {'db1': {}}").ok();
    }

    @AfterEach
    void stop() {
        world.close();
    }

    @Test
    void eitherSpellingOfAnAccentFindsAGroupButATwinAtTheProviderGetsNothing() {
        allow("e\u0301quipe").ok();
        assertThat(roles()).containsExactly("#group:\u00e9quipe");
        assertThat(GroupNames.atLogin(view(), settings, "e\u0301quipe")).isEqualTo("e\u0301quipe");

        company.loggedIn("login", GroupNames.atLogin(view(), settings, "cafe\u0301"));
        allow("caf\u00e9").ok();
        assertThat(roles()).containsExactly("#group:cafe\u0301");
    }

    @Test
    void aNameOrItsKeyMeansOneGroupBeforeAndAfterAMembersFirstLogin() {
        List<String> names = List.of(
                "acme:engineering",
                "acme/eng",
                "admins@idm.example.com",
                "/a/b",
                "Domain Users",
                "cn=ops,ou=groups,dc=example",
                "100%",
                "a%20b",
                "team~2",
                "company:eng",
                "x".repeat(300));
        for (String name : names) {
            String key = GroupNames.atLogin(view(), settings, name);
            List<String> texts = List.of(name, key);
            for (String text : texts) {
                assertThat(GroupNames.inSettings(view(), settings, text)).isEqualTo(key);
            }
            for (int members = 0; members < 2; members++) {
                for (String text : texts) {
                    allow(text).ok();
                    assertThat(roles()).as(text).containsExactly("#group:" + key);
                }
                String person = "p" + names.indexOf(name) + members;
                assertThat(invite(person, name)).as(name).isEqualTo(key);
                company.loggedIn("login-" + person, key);
            }
        }
    }

    @Test
    void aLaterProvidersGroupMayHaveAColonToo() {
        new ScimProvider(world, ScimProvider.later("partner"));

        for (String text : List.of("partner:acme:eng", "partner:acme%3Aeng")) {
            allow(text).ok();
            assertThat(roles()).containsExactly("#group:partner:acme%3Aeng");
        }
        world.delete("sso-providers/partner").ok();
        assertThat(allow("partner:acme:eng").data().path("changes")).isEmpty();
    }

    @Test
    void keycloaksPathMeansTheGroupThatItsLoginsShow() {
        SsoProvider keycloak = ScimProvider.later("kc").withPreset(SsoProvider.Preset.KEYCLOAK);
        company.commit(List.of(new Change.Put<>(SsoProviders.TYPE, keycloak, null)));

        allow("kc:/a/b").ok();

        assertThat(roles()).containsExactly("#group:kc:a/b");
        assertThat(GroupNames.inSettings(view(), keycloak, "/a/b")).isEqualTo("kc:a/b");
    }

    @Test
    void aLaterProviderCannotHaveTheNameOfAnOrganizationInARule() {
        allow("acme:eng").ok();

        assertThatThrownBy(() -> GroupPrefixes.checkNoOrganization(view(), "acme"))
                .hasMessageContainingAll("policy 'db.dial'", "choose another name", "'#group:acme:eng'");

        apply("'expose': {'db': {'on': 'db1', 'to': 1, 'allow': '#group:acme:eng'}}")
                .ok();
        GroupPrefixes.checkNoOrganization(view(), "acme");
    }

    @Test
    void aRuleWithAKeyThatNoNameHasIsExportedAsItIsAndStillTakesLocalMembers() {
        apply("'expose': {'db': {'on': 'db1', 'to': 1, 'allow': '#group:team:a'}}")
                .ok();

        assertThat(exported()).isEqualTo("#group:team:a");
        assertThat(invite("ann", "team:a")).isEqualTo("team:a");
        assertThat(exported()).isEqualTo("group:team:a");
    }

    @Test
    void theAdministratorsGroupMayBeGivenByItsKey() {
        SsoProvider byKey = settings.withAdminGroup("acme%3Aadmins");

        company.group("acme:admins", company.user("ann", "a"));

        assertThat(SsoAdministrators.includes(view(), byKey, company.person("a")))
                .isTrue();
    }

    @Test
    void statusNamesTheLikelyMatchOfAGroupThatNobodyHas() {
        String member = company.user("ann", "a");
        company.group("admins", member);
        List<List<String>> pairs = List.of(
                List.of("engineering", "Engineering"),
                List.of("ops", "acme:ops"),
                List.of("sales", "sales@idm.example.com"),
                List.of("help_desk", "Help Desk"),
                List.of("legal", "cn=legal,ou=groups"),
                List.of("acme/web", "web"),
                List.of("finanse", "finance"));
        pairs.forEach(pair -> company.group(pair.get(1), member));

        for (List<String> pair : pairs) {
            allow(pair.get(0)).ok();
            assertThat(gap("empty"))
                    .contains("policy 'db.dial'", "'group:" + pair.get(0) + "'")
                    .endsWith("Did you mean 'group:" + Groups.key("", pair.get(1)) + "'?");
        }
        assertThat(allow("Acme:Ops").text()).contains("Did you mean 'group:acme%3Aops'");
        allow("Engineering").ok();
        assertThat(gap("empty")).isEmpty();
    }

    @Test
    void eachKindOfRuleIsNamedByStatusAndByTheStateOfScim() {
        company.commit(
                List.of(new Change.Put<>(SsoProviders.TYPE, settings.withJoinGroups(List.of("staff")), settings)));
        apply("'expose': {'db': {'on': 'db1', 'to': 1, 'allow': '#x', 'requesters': 'group:dev', 'approvers': '#x'}},"
                        + "'edgeRouterPolicies': {'near': {'identityRoles': 'group:eu', 'edgeRouterRoles': '#all'}}")
                .ok();
        company.group("Admins", company.user("ann", "a"));

        for (String report :
                List.of(gap("empty"), company.state().path("emptyGroups").toString())) {
            assertThat(report)
                    .contains("--admin-group", "'admins'", "Did you mean 'Admins'?")
                    .contains("--group", "'staff'", "request policy", "'group:dev'", "router policy 'near'");
        }
    }

    @Test
    void aLocalOrUnlinkedMemberDoesNotHideThatTheProviderSpellsTheGroupDifferently() {
        company.loggedIn("unlinked", "admins");
        invite("bob", "admins");
        assertThat(gap("empty")).isEmpty();

        company.group("Admins", company.user("ann", "a"));

        assertThat(gap("empty")).contains("'admins'", "Did you mean 'Admins'?");
    }

    @Test
    void aPreparedGroupEndsWhenScimTakesItAway() {
        post("people/prepare", "{'name': 'dave@example.com', 'localGroups': ['admins', 'oncall']}")
                .data();
        String group = company.group("admins", company.user("dave@example.com", "d"));

        company.patch("Groups/" + group, "{'op':'remove','path':'members'}");

        assertThat(company.person("d").groups()).containsExactly("oncall");
    }

    @Test
    void noResourceHasATimeThatOurOwnChangesMove() {
        String user = company.user("ann", "a");
        List<String> paths = List.of("Users/" + user, "Groups/" + company.group("eng", user));
        List<String> before =
                paths.stream().map(path -> company.send("GET", path, "").text()).toList();

        world.patch("people/" + company.person("a").id(), "{\"localGroups\": [\"oncall\"]}")
                .ok();

        assertThat(paths.stream().map(path -> company.send("GET", path, "").text()))
                .isEqualTo(before)
                .noneMatch(resource -> resource.contains("lastModified") || resource.contains("version"));
        assertThat(company.send("GET", "Users?filter=meta.lastModified%20gt%20%222020%22", "")
                        .text())
                .contains("invalidFilter");
        company.send("PUT", paths.get(0), "{'userName':'ann','meta':{'lastModified':'2020-01-01T00:00:00Z'}}")
                .ok();
    }

    private ModelView view() {
        return world.model.view();
    }

    private Answer post(String path, String body) {
        return world.post(path, body.replace('\'', '"'));
    }

    private Answer apply(String sections) {
        return post("network/apply", "{'file': {" + sections + "}}");
    }

    private Answer allow(String group) {
        return apply("'expose': {'db': {'on': 'db1', 'to': 1, 'allow': ['group:" + group + "']}}");
    }

    private List<String> roles() {
        return view().all(ServicePolicies.TYPE).stream()
                .filter(policy -> policy.name().equals("db.dial"))
                .flatMap(policy -> policy.identityRoles().stream())
                .toList();
    }

    private String exported() {
        return world.get("network").data().at("/expose/db/allow/0").asText();
    }

    /** Returns the key of the group. */
    private String invite(String name, String group) {
        return post(
                        "people/invite",
                        "{'name': '" + name + "', 'localGroups': ['" + group
                                + "'], 'expiresAt': '2100-01-01T00:00:00Z'}")
                .data()
                .at("/person/groups/0")
                .asText();
    }

    private String gap(String name) {
        return Gaps.of(view(), Instant.now()).open().stream()
                .filter(gap -> gap.name().equals(name))
                .map(GapsBody.Gap::text)
                .collect(Collectors.joining());
    }
}
