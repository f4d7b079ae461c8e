package io.zitipekko.api.management.network;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.model.Change;
import io.zitipekko.actors.model.Samples;
import io.zitipekko.actors.model.entity.Entity;
import io.zitipekko.actors.model.entity.Grant;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.type.access.Grants;
import io.zitipekko.api.management.ManagementWorld;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Grants at the REST API, and beside network files. The JSON here has single quotes. */
class GrantsApiTest {
    private static final String FILE =
            "{'name': 'office', 'edgeRouters': {'r1': {}}, 'identities': {'db1': {}, 'bob': {'externalId': 'bob'}}, %s}";
    private static final String DB = "'expose': {'db': {'on': 'db1', 'to': 5432}}";

    private final ManagementWorld world = new ManagementWorld();
    private String bobAndDb = "";

    @BeforeEach
    void start() {
        apply(FILE.formatted(DB), "");
        bobAndDb = "'identityId': '" + id("identities", "bob") + "', 'serviceId': '" + id("services", "db") + "'";
    }

    @AfterEach
    void stop() {
        world.close();
    }

    private String id(String collection, String name) {
        return world.filtered(collection, "name=\"" + name + "\"")
                .data()
                .at("/0/id")
                .asText();
    }

    private ManagementWorld.Answer post(String path, String body) {
        return world.post(path, body.replace('\'', '"'));
    }

    private JsonNode apply(String file, String options) {
        return post("network/apply", "{'file': " + file + options + "}").ok().data();
    }

    private ManagementWorld.Answer grant(String fields) {
        return post("grants", "{" + bobAndDb + ", 'reason': 'incident', " + fields + "}");
    }

    @Test
    void aGrantNamesItsAuthorWarnsOfVerificationAndIsExtendedFromItsEnd() {
        apply(FILE.formatted(DB.replace("5432", "5432, 'verified': true")), "");
        JsonNode made =
                grant("'durationSeconds': 3600, 'grantedBy': 'somebody else'").data();
        JsonNode extended = post("grants/" + made.path("id").asText() + "/extend", "{'durationSeconds': 60}")
                .ok()
                .data();

        assertThat(made.path("grantedBy").asText()).isNotEmpty().isNotEqualTo("somebody else");
        assertThat(made.path("withoutProof").toString()).isEqualTo("[\"bob\"]");
        assertThat(Instant.parse(extended.path("expiresAt").asText()))
                .isEqualTo(Instant.parse(made.path("createdAt").asText()).plusSeconds(3660));
        assertThat(world.filtered("grants", "holderName=\"bob\" and serviceName=\"db\"")
                        .total())
                .isOne();
    }

    @Test
    void wrongFieldsAreRefused() {
        for (String fields : List.of(
                "'durationSeconds': 0",
                "'durationSeconds': " + Long.MAX_VALUE,
                "'durationSeconds': null",
                "'expiresAt': '2001-01-01T00:00:00Z'",
                "'expiresAt': '9999-01-01T00:00:00Z'",
                "'durationSeconds': 1, 'personId': 'p'")) {
            assertThat(grant(fields).status()).as(fields).isEqualTo(400);
        }
        assertThat(world.get("grants").total()).isZero();
    }

    @Test
    void onlyAdministratorsWriteGrants() {
        String all = "/edge/management/v1/grants";
        String one = all + "/" + grant("'durationSeconds': 3600").id();
        String reader = world.token("reader");

        world.send("GET", one, "", reader).ok();
        world.send("GET", one, "", world.token("keeper")).refused(401, "UNAUTHORIZED");
        world.send("POST", all, "{}", reader).refused(401, "UNAUTHORIZED");
        world.send("POST", one + "/extend", "{}", reader).refused(401, "UNAUTHORIZED");
        world.send("DELETE", one, "", reader).refused(401, "UNAUTHORIZED");
    }

    @Test
    void aFileListsGrantsButLeavesThemAloneUntilItDeletesTheirService() {
        JsonNode export = world.get("network").data();
        JsonNode forOpenZiti = world.get("network?format=openziti").data();
        grant("'durationSeconds': 3600").id();
        assertThat(world.get("network").data()).isEqualTo(export);
        assertThat(world.get("network?format=openziti").data()).isEqualTo(forOpenZiti);

        JsonNode same = apply(FILE.formatted(DB + ", 'tests': ['bob may not dial db']"), ", 'prune': true");
        assertThat(same.path("changes")).isEmpty();
        assertThat(same.path("warnings").findValuesAsText("message"))
                .contains("'bob may not dial db' holds only once the grant of 'db' to bob has ended");
        assertThat(same.at("/lifted/pairs").asInt()).isZero();
        assertThat(same.at("/grants/items/0").toString()).contains("\"holder\":\"bob\"", "\"ends\":false");

        JsonNode guarded = apply(
                "{'postureChecks': {'totp': {'typeId': 'MFA'}}, 'expose': {'db': {'posture': 'totp'}}}",
                ", 'merge': true");
        assertThat(guarded.path("changes").toString()).doesNotContain("grant-");
        assertThat(apply("{'expose': {'web': {'on': 'db1', 'to': 80}}}", "")
                        .at("/grants/count")
                        .asInt())
                .isZero();
        assertThat(world.get("grants").total()).isOne();

        assertThat(apply("{}", ", 'unexpose': ['db']")
                        .at("/grants/items/0/ends")
                        .asBoolean())
                .isTrue();
        assertThat(world.get("grants").total()).isZero();
    }

    @Test
    void aPlanListsTheRequestedGrantsThatAShorterLimitShortensOrEnds() {
        String file = "{'requestPolicies': {'p': {'serviceRoles': '#all', 'requesterRoles': 'bob',"
                + " 'approverRoles': 'db1', 'maxDuration': '%s'}}, 'expose': {'web': {'on': 'db1', 'to': 80}}}";
        apply(file.formatted("8h"), "");
        Instant approved = Instant.now().minusSeconds(7200).truncatedTo(ChronoUnit.SECONDS);
        Grant grant = Samples.grant("g1", new IdentityId(id("identities", "bob")), id("services", "db"))
                .withMeta(Entity.Meta.created(approved, Map.of()))
                .withExpiresAt(approved.plusSeconds(8 * 3600))
                .withRequestId("r1");
        world.model
                .propose(Samples.proposal(Grants.create(grant).toArray(Change[]::new)))
                .toCompletableFuture()
                .join();
        Function<String, JsonNode> planned = limit -> post("network/plan", "{'file': " + file.formatted(limit) + "}")
                .ok()
                .data()
                .at("/grants/items/0");

        assertThat(planned.apply("9h")).isEmpty();
        assertThat(planned.apply("1h").path("ends").asBoolean()).isTrue();
        assertThat(planned.apply("3h").path("shortenedTo").asText())
                .isEqualTo(approved.plusSeconds(3 * 3600).toString());
    }
}
