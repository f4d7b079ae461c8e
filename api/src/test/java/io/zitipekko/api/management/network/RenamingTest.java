package io.zitipekko.api.management.network;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.management.ManagementWorld;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The JSON here has single quotes. */
class RenamingTest {
    private static final String WIKI =
            "{'on': 'web1', 'to': '127.0.0.1:80', 'allow': 'alice', 'requesters': 'bob', 'verified': true}";
    private static final ManagementWorld WORLD = new ManagementWorld();

    private String id = "";

    @BeforeEach
    void expose() {
        apply(
                        "{'name': 'office', 'edgeRouters': {'r1': {}}, 'identities': {'web1': {}, 'alice': {}, 'bob': {}}}",
                        ", 'prune': true, 'adopt': true")
                .ok();
        apply("{'expose': {'wiki': " + WIKI + "}}", "").ok();
        id = WORLD.filtered("services", "name=\"wiki\"").data().at("/0/id").asText();
    }

    @AfterAll
    static void stop() {
        WORLD.close();
    }

    private static ManagementWorld.Answer post(String path, String body) {
        return WORLD.post(path, body.replace('\'', '"'));
    }

    private static ManagementWorld.Answer apply(String file, String options) {
        return post("network/apply", "{'file': " + file + options + "}");
    }

    private static ManagementWorld.Answer rename(String from, String to) {
        return apply("{'expose': {'" + from + "': {}}}", ", 'merge': true, 'rename': '" + to + "'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"expose", "edge", "fabric"})
    void aRenamedServiceKeepsItsAddressAndItsGrantAndStillBelongsToExpose(String way) {
        String bob =
                WORLD.filtered("identities", "name=\"bob\"").data().at("/0/id").asText();
        post(
                        "grants",
                        "{'identityId': '" + bob + "', 'serviceId': '" + id
                                + "', 'durationSeconds': 3600, 'reason': 'x'}")
                .id();
        ObjectNode expected = WORLD.get("network").data().at("/expose/wiki").deepCopy();

        switch (way) {
            case "expose" ->
                assertThat(rename("wiki", "docs")
                                .ok()
                                .data()
                                .at("/access/loses/pairs")
                                .asInt())
                        .isZero();
            case "edge" -> WORLD.patch("services/" + id, "{\"name\": \"docs\"}").ok();
            default ->
                WORLD.fabric("PATCH", "services/" + id, "{\"name\": \"docs\"}").ok();
        }

        JsonNode export = WORLD.get("network").data();
        assertThat(export.at("/expose/docs"))
                .isEqualTo(expected.set("name", Json.array().add("wiki.ziti")));
        assertThat(export.fieldNames()).toIterable().containsExactlyInAnyOrder("edgeRouters", "identities", "expose");
        assertThat(WORLD.post("network/plan", "{\"file\": " + export + "}")
                        .data()
                        .path("changes"))
                .isEmpty();
        assertThat(WORLD.get("services/" + id + "/identities?policyType=dial").names())
                .containsExactlyInAnyOrder("alice", "bob");
        apply("{'expose': {'docs': {'name': []}}}", ", 'merge': true").ok();
        assertThat(WORLD.filtered("configs", "name=\"docs.intercept\"").text()).contains("docs.ziti");
        apply("{}", ", 'unexpose': ['docs']").ok();
        assertThat(WORLD.get("network").data().fieldNames())
                .toIterable()
                .containsExactlyInAnyOrder("edgeRouters", "identities");
    }

    @Test
    void aPlanShowsTheNewNameWithTheOtherChangesAndChangesNothing() {
        JsonNode plan = post(
                        "network/plan",
                        "{'file': {'expose': {'wiki': {'allow': 'bob'}}}, 'merge': true, 'rename': 'docs'}")
                .data();

        assertThat(plan.at("/changes/0/fields/service/to").asText()).isEqualTo("docs");
        assertThat(plan.at("/changes/1/fields/allow/to").asText()).isEqualTo("bob");
        assertThat(WORLD.get("services").names()).containsExactly("wiki");
    }

    @Test
    void aRenameThatCannotBeDoneChangesNothing() {
        apply("{'services': {'taken': {}}, 'configs': {'docs.host': {'configType': 'verified.v1', 'data': {}}}}", "")
                .ok();
        JsonNode before = WORLD.get("network").data();

        assertThat(rename("wiki", "taken").refused(400, "COULD_NOT_VALIDATE").text())
                .contains("'taken' already exists");
        assertThat(rename("wiki", "docs").text()).contains("'docs.host' already exists");
        assertThat(rename("wiki", " ").text()).contains("not blank");
        assertThat(rename("taken", "free").text()).contains("was not made by expose");
        assertThat(rename("missing", "free").text()).contains("no service is named 'missing'");
        apply("{'expose': {'wiki': {'on': 'nobody'}}}", ", 'merge': true, 'rename': 'free'")
                .refused(400, "COULD_NOT_VALIDATE");

        assertThat(WORLD.get("network").data()).isEqualTo(before);
    }

    @Test
    void aServiceWithACopyOfTheTagTakesNoPartsAlong() {
        String copy = post(
                        "services", "{'name': 'copy', 'encryptionRequired': true, 'tags': {'exposedService': 'wiki'}}")
                .id();

        WORLD.patch("services/" + copy, "{\"name\": \"other\"}").ok();

        assertThat(WORLD.get("service-policies").names()).containsExactlyInAnyOrder("wiki.bind", "wiki.dial");
    }

    @Test
    void partsThatAnOlderReleaseLeftBehindFollowAtTheNextExpose() {
        WORLD.patch("services/" + id, "{\"name\": \"docs\", \"tags\": {}}").ok();
        WORLD.patch("services/" + id, "{\"tags\": {\"exposedService\": \"wiki\"}}")
                .ok();
        assertThat(WORLD.get("service-policies").names()).contains("wiki.dial");

        apply("{'expose': {'docs': {'allow': 'bob'}}}", ", 'merge': true").ok();

        assertThat(WORLD.get("service-policies").names()).containsExactlyInAnyOrder("docs.bind", "docs.dial");
    }

    @Test
    void theFileThatOwnsTheServiceIsNamed() {
        apply("{'name': 'office', 'expose': {'wiki': " + WIKI + "}}", ", 'adopt': true")
                .ok();

        assertThat(rename("wiki", "docs").ok().text()).contains("comes from the network file 'office'");
    }
}
