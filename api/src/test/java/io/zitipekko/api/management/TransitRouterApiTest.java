package io.zitipekko.api.management;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Routers without an edge. protocol/06 section 6.5. */
class TransitRouterApiTest {
    private static ManagementWorld world;

    @BeforeAll
    static void start() {
        world = new ManagementWorld();
    }

    @AfterAll
    static void stop() {
        world.close();
    }

    @Test
    void aNewOneWaitsForItsEnrollment() {
        for (String path : List.of("routers", "transit-routers")) {
            String id = world.post(path, "{\"name\":\"new-" + path + "\",\"tags\":{\"a\":\"b\"}}")
                    .id();

            JsonNode router = world.get(path + "/" + id).data();
            assertThat(router.get("isVerified").asBoolean()).isFalse();
            assertThat(router.get("fingerprint").isNull()).isTrue();
            assertThat(router.at("/tags/a").asText()).isEqualTo("b");
            assertThat(router.get("enrollmentJwt").asText().split("\\.")).hasSize(3);
            assertThat(router.has("enrollmentCreatedAt") && router.has("enrollmentExpiresAt"))
                    .isTrue();
            JsonNode enrollment = world.filtered("enrollments", "transitRouter = \"" + id + "\"")
                    .data()
                    .get(0);
            assertThat(enrollment.get("method").asText()).isEqualTo("trott");
            assertThat(enrollment.get("token")).isEqualTo(router.get("enrollmentToken"));
            assertThat(enrollment.get("transitRouterId").asText()).isEqualTo(id);
            assertThat(enrollment.has("edgeRouterId")).isFalse();
            world.delete(path + "/" + id).ok();
            world.get("enrollments/" + enrollment.get("id").asText()).refused(404, "NOT_FOUND");
        }
    }

    @Test
    void eachKindOfRouterIsDeletedOnlyAsThatKind() {
        String edge = world.post("edge-routers", "{\"name\":\"has-edge\"}").id();
        String transit =
                world.post("transit-routers", "{\"name\":\"has-no-edge\"}").id();

        world.delete("transit-routers/" + edge).refused(404, "NOT_FOUND");
        world.delete("edge-routers/" + transit).refused(404, "NOT_FOUND");

        world.delete("edge-routers/" + edge).ok();
        world.delete("transit-routers/" + transit).ok();
    }

    @ParameterizedTest
    @CsvSource({
        "closeUnresponsiveTimeout, 9s, closeUnresponsiveTimeout",
        "closeUnresponsiveTimeout, 11s, closeUnresponsiveTimeout",
        "sendInterval, 1m, closeUnresponsiveTimeout",
        "checkInterval, 0s, checkInterval",
        "sendInterval, 99999999999999h, sendInterval"
    })
    void heartbeatsThatWouldCloseHealthyLinksAreRefused(String key, String value, String blamed) {
        String config =
                "{\"name\":\"links\",\"configTypeId\":\"router.link.v1\",\"data\":{\"heartbeats\":{\"%s\":\"%s\"}}}";

        world.post("configs", config.formatted(key, value))
                .refused(400, "COULD_NOT_VALIDATE")
                .blaming("data.heartbeats." + blamed);
        world.delete("configs/"
                        + world.post("configs", config.formatted(key, "30s")).id())
                .ok();
    }

    @Test
    void itChangesWithPutAndPatch() {
        String id = world.post(
                        "routers", "{\"name\":\"changing\",\"ctrlChanListeners\":{\"tls:1.2.3.4:6262\":[\"g\"]}}")
                .id();
        world.patch("routers/" + id, "{\"cost\":7,\"disabled\":true}").ok();

        JsonNode patched = world.get("routers/" + id).data();
        assertThat(patched.at("/ctrlChanListeners").toString()).isEqualTo("{\"tls:1.2.3.4:6262\":[\"g\"]}");
        assertThat(patched.get("cost").asInt()).isEqualTo(7);
        assertThat(patched.get("disabled").asBoolean()).isTrue();
        world.put("transit-routers/" + id, "{\"name\":\"changed\"}").ok();

        JsonNode replaced = world.get("routers/" + id).data();
        assertThat(replaced.get("name").asText()).isEqualTo("changed");
        assertThat(replaced.has("ctrlChanListeners")).isFalse();
        assertThat(replaced.get("disabled").asBoolean()).isFalse();
    }

    @Test
    void aConfigForServicesIsRefused() {
        String type = world.post("config-types", "{\"name\":\"no-router\",\"schema\":{}}")
                .id();
        String config = world.post("configs", "{\"name\":\"c\",\"configTypeId\":\"" + type + "\",\"data\":{}}")
                .id();

        world.post("routers", "{\"name\":\"misconfigured\",\"configs\":[\"" + config + "\"]}")
                .refused(400, "COULD_NOT_VALIDATE")
                .blaming("configs");
    }

    @Test
    void itIsNoEdgeRouter() {
        String edge = world.post("edge-routers", "{\"name\":\"with-edge\"}").id();
        String id = world.post("routers", "{\"name\":\"without-edge\"}").id();
        world.fabric(
                        "POST",
                        "routers",
                        "{\"id\":\"by-fabric\",\"name\":\"by-fabric\",\"cost\":1,\"noTraversal\":false}")
                .id();
        String policy = world.post(
                        "edge-router-policies",
                        "{\"name\":\"all\",\"semantic\":\"AnyOf\",\"identityRoles\":[\"#all\"],\"edgeRouterRoles\":[\"#all\"]}")
                .id();

        assertThat(world.get("routers?limit=500").names()).contains("with-edge", "without-edge", "by-fabric");
        assertThat(world.get("edge-routers?limit=500").names())
                .contains("with-edge")
                .doesNotContain("without-edge", "by-fabric");
        assertThat(world.filtered("edge-routers", "name = \"without-edge\"").names())
                .isEmpty();
        world.get("edge-routers/" + id).refused(404, "NOT_FOUND");
        world.patch("edge-routers/" + id, "{\"name\":\"x\"}").refused(404, "NOT_FOUND");
        world.delete("edge-routers/" + id).refused(404, "NOT_FOUND");
        world.post("edge-routers/" + id + "/re-enroll", "").refused(404, "NOT_FOUND");
        assertThat(world.get("edge-router-policies/" + policy + "/edge-routers").names())
                .contains("with-edge")
                .doesNotContain("without-edge");
        world.patch("edge-router-policies/" + policy, "{\"edgeRouterRoles\":[\"@" + id + "\"]}")
                .refused(400, "COULD_NOT_VALIDATE")
                .blaming("edgeRouterRoles");
        world.patch("routers/" + edge, "{\"name\":\"x\"}").refused(409, "CAN_NOT_UPDATE_ROUTER");
        assertThat(world.get("routers/" + edge).data().get("isVerified").asBoolean())
                .isTrue();
        world.delete("edge-router-policies/" + policy).ok();
    }

    @Test
    void aTerminatorStandsAtIt() {
        String router = world.post("routers", "{\"name\":\"terminating\"}").id();
        String service = world.post("services", "{\"name\":\"s\",\"encryptionRequired\":false}")
                .id();

        String terminator = world.post(
                        "terminators",
                        "{\"service\":\"" + service + "\",\"router\":\"" + router
                                + "\",\"binding\":\"transport\",\"address\":\"tcp:localhost:1\"}")
                .id();

        assertThat(world.get("terminators/" + terminator)
                        .data()
                        .at("/router/name")
                        .asText())
                .isEqualTo("terminating");
    }
}
