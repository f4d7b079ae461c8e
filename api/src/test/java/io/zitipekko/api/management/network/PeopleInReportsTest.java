package io.zitipekko.api.management.network;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.controller.history.RecordedUse;
import io.zitipekko.actors.controller.history.use.NetworkUse;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.SampleProviders;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Grant;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Person;
import io.zitipekko.actors.model.entity.SsoProvider;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Services;
import io.zitipekko.actors.model.type.access.Grants;
import io.zitipekko.actors.model.type.people.BrowserDevices;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.people.People;
import io.zitipekko.actors.model.type.people.SsoProviders;
import io.zitipekko.actors.model.type.people.Subject;
import io.zitipekko.actors.model.writer.Draft;
import io.zitipekko.api.management.ManagementWorld;
import io.zitipekko.bodies.json.Bodies;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Ben is a contractor in finance, and has no device. Cat is a contractor with a laptop. The JSON here has single quotes. */
@Tag("slow")
class PeopleInReportsTest {
    private final ManagementWorld world = new ManagementWorld();
    private final Person ben = Samples.person("ben", "finance", "contractors");
    private final Person cat = Samples.person("cat", "contractors");

    @BeforeEach
    void start() {
        commit(List.of(
                Samples.put(SsoProviders.TYPE, SampleProviders.named("company")),
                Samples.put(People.TYPE, ben),
                Samples.put(People.TYPE, cat)));
        join(cat, "laptop");
        send("apply", "{'edgeRouters': {'r1': {}}, 'identities': {'db1': {}}}").ok();
    }

    @AfterEach
    void stop() {
        world.close();
    }

    private void commit(List<Change> changes) {
        world.model
                .propose(Samples.proposal(changes.toArray(Change[]::new)))
                .toCompletableFuture()
                .join();
    }

    private void join(Person person, String host) {
        Instant now = Instant.now();
        commit(Devices.create(
                person, new IdentityId(person.name() + "-" + host), host, AuthPolicies.DEFAULT, now, now));
    }

    private void openBrowser(Person person) {
        Instant now = Instant.now();
        commit(BrowserDevices.login(
                world.model.view(),
                person,
                SampleProviders.named("company").withAuthPolicyId(AuthPolicies.DEFAULT),
                new IdentityId(person.name() + "-browser"),
                now,
                now));
    }

    private void disable(String device) {
        commit(Devices.disable(
                world.model.view().get(Identities.TYPE, new IdentityId(device)).orElseThrow(),
                Instant.now(),
                null,
                world.model.view()));
    }

    private void deactivate(Person person) {
        Person stored = world.model.view().get(People.TYPE, person.id()).orElseThrow();
        commit(List.of(new Change.Put<>(People.TYPE, stored.withActive(false), stored)));
    }

    private ManagementWorld.Answer send(String operation, String file) {
        return world.post("network/" + operation, ("{'file': " + file + "}").replace('\'', '"'));
    }

    private static String payroll(String allow, String... tests) {
        return "{'expose': {'payroll': {'on': 'db1', 'to': 80, 'allow': '" + allow + "'}}, 'tests': "
                + List.of(tests).stream().map(test -> "'" + test + "'").toList() + "}";
    }

    /** Who has this change of a Dial right. */
    private List<String> planned(String effect, String file) {
        JsonNode plan = send("plan", file).ok().data();
        assertThat(plan.path("problems")).isEmpty();
        return plan.at("/access/" + effect + "/groups")
                .valueStream()
                .filter(group -> group.path("type").asText().equals("Dial"))
                .flatMap(group -> group.at("/who/first").valueStream())
                .map(JsonNode::asText)
                .toList();
    }

    private List<String> failures(String allow, String test) {
        return send("plan", payroll(allow, test)).data().path("problems").findValuesAsText("message");
    }

    @Test
    void aPlanNamesAPersonWithoutADeviceAmongThoseWhoGainAndLose() {
        JsonNode gains = send("plan", payroll("group:finance")).data().at("/access/gains");
        assertThat(gains.path("pairs").asInt()).as("with the host").isEqualTo(2);
        assertThat(gains.path("groups").findValues("identities").toString()).contains("[\"person:ben\"]");
        assertThat(planned("gains", payroll("group:contractors"))).containsExactly("ben", "cat");
        assertThat(planned("gains", payroll("#all"))).contains("ben", "cat");

        send("apply", payroll("group:contractors")).ok();

        JsonNode use = send("plan", payroll("person:cat")).data().at("/access/loses/groups/0/use/0");
        assertThat(use.at("/who/first")).hasToString("[\"ben\"]");
    }

    @Test
    void aPersonWhoseDevicesAreRevokedStillGainsBecauseTheyCanJoinAgain() {
        disable("cat-laptop");

        assertThat(planned("gains", payroll("person:cat"))).containsExactly("cat");
        assertThat(send("plan", payroll("person:cat")).text()).doesNotContain("cat-laptop");
    }

    private List<String> doubts(String allow, String test) {
        return send("plan", payroll(allow, test)).data().path("warnings").findValuesAsText("message");
    }

    @Test
    void aTestSaysWhatItsResultDependsOn() {
        disable("keeper");
        commit(List.of(Samples.put(People.TYPE, Samples.person("dan").withSubject(null))));

        assertThat(doubts("keeper", "keeper may dial payroll"))
                .contains("'keeper may dial payroll' holds only once keeper is enabled again");
        assertThat(doubts("group:finance", "person:dan may not dial payroll"))
                .contains("'person:dan may not dial payroll' may not hold: only their first login shows their groups");
        assertThat(doubts("group:finance", "person:cat may not dial payroll")).noneMatch(text -> text.contains("hold"));
    }

    @Test
    void aPersonWhomTheProviderKeepsOutLosesWhatTheirDevicesHad() {
        send("apply", payroll("group:contractors")).ok();
        Person was = world.model.view().get(People.TYPE, cat.id()).orElseThrow();
        SsoProvider company =
                world.model.view().all(SsoProviders.TYPE).iterator().next();
        List<Change> changes = List.of(
                new Change.Put<>(People.TYPE, was.withScimId("cat").withScimGroups(was.loginGroups()), was),
                new Change.Put<>(SsoProviders.TYPE, company.withJoinGroups(List.of("finance")), company));

        assertThat(previewed(cat, changes)).containsExactly("loses cat");
        commit(changes);
        assertThat(failures("group:contractors", "person:cat may dial payroll"))
                .singleElement()
                .asString()
                .endsWith("cat is in no group or domain that may join this network");
    }

    @Test
    void aDisabledIdentityWithoutAPersonStillGains() {
        disable("keeper");

        assertThat(planned("gains", payroll("keeper"))).containsExactly("keeper");
    }

    @Test
    void aBlockedPersonGainsNothingAndFailsOnlyATestThatTheyMayDial() {
        deactivate(ben);
        deactivate(cat);

        assertThat(planned("gains", payroll("group:contractors"))).isEmpty();
        assertThat(failures("group:finance", "group:contractors may not dial payroll"))
                .isEmpty();
        assertThat(send("plan", payroll("group:finance", "group:contractors may not dial payroll"))
                        .text())
                .contains("holds only while ben is deactivated");
        assertThat(failures("person:cat", "person:cat may dial payroll"))
                .singleElement()
                .asString()
                .endsWith("fails: cat is deactivated");
    }

    @Test
    void aTestCountsEachMemberWithOrWithoutADevice() {
        for (String who : List.of("group:contractors", "group:finance", "person:ben", "#all")) {
            assertThat(failures("person:ben", who + " may not dial payroll"))
                    .singleElement()
                    .asString()
                    .endsWith("policy 'payroll.dial' selects a new device of ben and payroll");
        }
        assertThat(failures("person:cat", "group:contractors may dial payroll"))
                .singleElement()
                .asString()
                .endsWith("no Dial policy selects a new device of ben and payroll");
        assertThat(failures("group:contractors", "group:finance may dial payroll"))
                .isEmpty();
    }

    @Test
    void aPersonWhomScimHasInNoGroupThatMayJoinGainsNothingAndFailsATestThatTheyMayDial() {
        SsoProvider company =
                world.model.view().all(SsoProviders.TYPE).iterator().next();
        Person hal = Samples.person("hal").withScimId("s1").withScimGroups(Set.of("finance"));
        commit(List.of(
                Samples.put(People.TYPE, hal),
                Samples.replace(
                        SsoProviders.TYPE, company, company.withAnyone(false).withJoinGroups(List.of("staff")))));

        assertThat(failures("group:finance", "person:hal may dial payroll"))
                .singleElement()
                .asString()
                .endsWith("fails: hal is in no group or domain that may join this network");
        assertThat(failures("group:finance", "person:hal may not dial payroll")).hasSize(1);
        assertThat(planned("gains", payroll("group:finance"))).containsExactly("ben");
        assertThat(failures("group:finance", "person:ben may dial payroll"))
                .as("his next login may bring other groups")
                .isEmpty();
    }

    @Test
    void aFailingTestNamesADeviceAsThePlanDoes() {
        assertThat(failures("person:cat", "person:cat may not dial payroll"))
                .singleElement()
                .asString()
                .endsWith("selects cat on laptop and payroll");
    }

    @Test
    void theRoleOfAGroupWithoutDevicesSelectsSomebody() {
        assertThat(send("plan", payroll("#group:finance")).text()).doesNotContain("selects nothing");
        assertThat(send("plan", payroll("group:finance"))
                        .data()
                        .at("/exposed/person")
                        .asText())
                .isEqualTo("person:ben@example.com");
    }

    @Test
    void whatOnlyOneDeviceKeepsIsStillLostForTheNextOne() {
        world.patch(
                        "identities/cat-laptop",
                        "{\"roleAttributes\": [\"managed\", \"person:cat\", \"group:contractors\"]}")
                .ok();
        assertThat(planned("gains", payroll("#managed"))).containsExactly("cat on laptop");
        send("apply", payroll("person:cat")).ok();

        assertThat(planned("loses", payroll("#managed"))).containsExactly("a new device of cat");
    }

    @Test
    void aBrowserNeedsAWebAppWithoutAPostureCheckWhetherOrNotItHasBeenUsed() {
        String wiki =
                "{'configs': {'web': {'configType': 'web-gateway.v1', 'data': {'name': 'wiki', 'target': 'http://a:80'}}},"
                        + " 'services': {'wiki': {'configs': [%s]}}, 'postureChecks': {'mfa': {'typeId': 'MFA'}},"
                        + " 'edgeRouterPolicies': {'any': {'identityRoles': '#all', 'edgeRouterRoles': '#all'}},"
                        + " 'serviceEdgeRouterPolicies': {'any': {'serviceRoles': '#all', 'edgeRouterRoles': '#all'}},"
                        + " 'servicePolicies': {'wiki': {'type': 'Dial', 'identityRoles': 'group:contractors',"
                        + " 'serviceRoles': 'wiki', 'postureCheckRoles': [%s]}}}";
        openBrowser(cat);
        send("apply", wiki.formatted("", "")).ok();
        assertThat(planned("gains", wiki.formatted("'web'", ""))).containsExactly("ben on browser", "cat on browser");

        send("apply", wiki.formatted("'web'", "")).ok();

        assertThat(planned("loses", wiki.formatted("", ""))).containsExactly("ben on browser", "cat on browser");
        assertThat(planned("loses", wiki.formatted("'web'", "'mfa'")))
                .containsExactly("ben on browser", "cat on browser");
        assertThat(planned("needsPosture", wiki.formatted("'web'", "'mfa'"))).containsExactly("ben", "cat");
    }

    @Test
    void aFirstVisitWithABrowserChangesNoPlan() {
        join(cat, "phone");
        disable("cat-phone");
        JsonNode before = send("plan", payroll("group:contractors")).data().path("access");

        openBrowser(ben);
        openBrowser(cat);

        assertThat(send("plan", payroll("group:contractors")).data().path("access"))
                .isEqualTo(before);
    }

    /** The lines of a preview, such as {@code gains ["ben"]}. */
    private List<String> previewed(Person person, List<Change> changes) {
        ModelView before = world.model.view();
        Draft draft = new Draft(before);
        changes.forEach(draft::add);
        JsonNode report = new AccessPreview(
                        world.fabric, _ -> CompletableFuture.completedStage(world.use), Runnable::run)
                .ofAll(
                        before,
                        draft.view(),
                        List.of(state -> state.get(People.TYPE, person.id()).map(found -> Subject.of(state, found))),
                        Instant.now())
                .thenApply(Bodies::json)
                .toCompletableFuture()
                .join();
        return report.path("access")
                .propertyStream()
                .flatMap(effect -> effect.getValue()
                        .path("groups")
                        .valueStream()
                        .map(group ->
                                effect.getKey() + " " + group.at("/who/first/0").asText()))
                .toList();
    }

    @Test
    void aPreviewTellsAPersonFromTheirOnlyDevice() {
        send("apply", payroll("person:cat")).ok();
        ModelView view = world.model.view();
        Person stored = view.get(People.TYPE, cat.id()).orElseThrow();
        Identity laptop =
                view.get(Identities.TYPE, new IdentityId("cat-laptop")).orElseThrow();
        Grant grant = Samples.grant(
                "g1",
                ben.id(),
                view.find(Services.TYPE, Services.BY_NAME, "payroll")
                        .orElseThrow()
                        .id()
                        .value());

        assertThat(previewed(ben, Grants.create(grant))).containsExactly("gains ben");
        assertThat(previewed(cat, Devices.disable(laptop, Instant.now(), null, view)))
                .containsExactly("loses cat on laptop");
        assertThat(previewed(cat, List.of(new Change.Put<>(People.TYPE, stored.withRevokedAt(Instant.now()), stored))))
                .containsExactly("loses cat");
    }

    @Test
    void accessThatAPersonWithoutADeviceHasIsUnused() {
        send("apply", payroll("group:contractors")).ok();
        deactivate(cat);
        Instant now = Instant.now();
        world.use = new NetworkUse(
                List.of(new RecordedUse(now.minusSeconds(7200), List.of(), List.of(), Map.of())),
                List.of(),
                List.of(),
                now);

        JsonNode report = world.get("network/unused?seconds=3600").ok().data();

        assertThat(report.path("users").findValuesAsText("name")).containsExactly("ben");
        assertThat(report.at("/policies/0/users/first")).hasToString("[\"ben\"]");
    }

    @Test
    void aPlanCountsTenThousandPeopleWithoutDevicesAndListsAFew() {
        for (int thousand = 0; thousand < 10; thousand++) {
            commit(IntStream.range(thousand * 1000, thousand * 1000 + 1000)
                    .<Change>mapToObj(i -> Samples.put(People.TYPE, Samples.person("p" + i, "staff")))
                    .toList());
        }

        ManagementWorld.Answer plan = send("plan", payroll("group:staff", "group:staff may dial payroll"));

        assertThat(plan.data().at("/access/gains/pairs").asInt()).isEqualTo(10_001);
        assertThat(plan.data().at("/tests/passed").asInt()).isOne();
        assertThat(plan.text()).hasSizeLessThan(10_000);
    }

    @Test
    void aMisspelledRoleGetsASuggestion() {
        String file = payroll("#staf")
                .replace("{'expose'", "{'identities': {'kiosk': {'roleAttributes': ['staff']}}, 'expose'");

        assertThat(send("plan", file).text()).contains("selects nothing", "Did you mean '#staff'?");
    }
}
