package io.zitipekko.api.specification;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.management.ManagementWorld;
import io.zitipekko.api.management.network.Shape;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SpecificationRoutesTest {
    private static final String SPECS = "/edge/client/v1/specs";
    private ManagementWorld world;

    @BeforeAll
    void start() {
        world = new ManagementWorld();
    }

    @AfterAll
    void stop() {
        world.close();
    }

    @Test
    void theListNamesTheClientApiAndItsDocument() {
        JsonNode list = world.send("GET", SPECS, "", "").data();

        assertThat(list).hasSize(1);
        assertThat(list.at("/0/id").asText()).isEqualTo("edge-client");
        assertThat(list.at("/0/_links/spec/href").asText()).isEqualTo("./specs/edge-client/spec");
        assertThat(world.send("GET", SPECS + "/edge-client", "", "").data()).isEqualTo(list.get(0));
        world.send("GET", SPECS + "/other", "", "").refused(404, "NOT_FOUND");
        world.send("GET", SPECS + "/other/spec", "", "").refused(404, "NOT_FOUND");
    }

    @Test
    void aDocumentComesInTheTypeThatTheCallerAccepts() throws Exception {
        HttpResponse<String> json = world.getAs("application/json", SPECS + "/edge-client/spec");
        HttpResponse<String> yaml = world.getAs("text/yaml", SPECS + "/edge-client/spec");

        assertThat(json.headers().firstValue("content-type")).contains("application/json");
        assertThat(yaml.headers().firstValue("content-type")).contains("text/yaml");
        assertThat(yaml.body()).isEqualTo(json.body()).startsWith("{\"swagger\":\"2.0\"");
    }

    @Test
    void eachApiHasItsDocumentAndAPageWhereDevelopersLookForThem() throws Exception {
        String management = "/edge/management/v1/";

        assertThat(world.getAs("*/*", management + "swagger.json").body())
                .isEqualTo(world.getAs("application/json", SPECS + "/edge-management/spec")
                        .body());
        HttpResponse<String> page = world.getAs("text/html,application/xml;q=0.9,*/*;q=0.8", management + "docs");
        assertThat(page.headers().firstValue("content-type")).contains("text/html");
        assertThat(page.body()).contains("edge-management", "href=\"swagger.json\"", "href=\"openapi.json\"");
    }

    @Test
    void aDocumentDescribesTheRoutes() throws Exception {
        JsonNode client = document("edge-client");
        JsonNode management = document("edge-management");

        assertThat(client.get("basePath").asText()).isEqualTo("/edge/client/v1");
        JsonNode session = client.get("paths").get("/sessions/{id}");
        assertThat(session.fieldNames()).toIterable().containsExactlyInAnyOrder("parameters", "get", "delete");
        assertThat(session.at("/parameters/0/name").asText()).isEqualTo("id");
        assertThat(session.get("get").has("security")).isFalse();
        assertThat(client.get("paths").get("/version").get("get").get("security"))
                .as("needs no session")
                .isEmpty();
        assertThat(client.get("paths").has("/specs/{id}/spec")).isTrue();
        assertThat(management.get("paths").get("/identities").has("post")).isTrue();
        assertThat(management.toString().length()).isLessThan(200_000);
    }

    @Test
    void eachApiHasAnOpenApiDocumentWithAUniqueIdForEachOperation() {
        for (String base : List.of("/edge/management/v1", "/edge/client/v1", "/fabric/v1")) {
            JsonNode document = openApi(base);

            assertThat(document.at("/servers/0/url").asText()).isEqualTo(base);
            assertThat(document.get("paths").valueStream().flatMap(JsonNode::valueStream))
                    .extracting(operation -> operation.path("operationId").asText())
                    .contains("getOpenApi")
                    .doesNotContain("")
                    .doesNotHaveDuplicates();
        }
    }

    @Test
    void nullIsAdmittedOnlyInTheWayThatOpenApiDefines() {
        for (String base : List.of("/edge/management/v1", "/edge/client/v1", "/fabric/v1")) {
            assertThat(openApi(base).findParents("nullable")).isNotEmpty().allSatisfy(schema -> {
                assertThat(schema.has("allOf")).as("%s", schema).isFalse();
                assertThat(!schema.has("enum")
                                || schema.get("enum").valueStream().anyMatch(JsonNode::isNull))
                        .as("%s", schema)
                        .isTrue();
            });
        }
    }

    @Test
    void anOperationNamesOnlyPermissionsThatCanBeGiven() {
        JsonNode paths = openApi("/edge/management/v1").get("paths");

        assertThat(paths.at("/~1services/post/description").asText())
                .isEqualTo("Needs an administrator, or the permission service.create.");
        assertThat(paths.at("/~1services/get/description").asText()).endsWith("service.read or admin_readonly.");
        assertThat(paths.at("/~1grants/get/description").asText()).endsWith("the permission admin_readonly.");
        assertThat(paths.at("/~1grants/post/description").asText()).isEqualTo("Needs an administrator.");
        assertThat(paths.at("/~1version/get").required("security")).isEmpty();
    }

    @Test
    void theSettingsOfAnEntityComeFromTheSchemaOfNetworkFiles() {
        JsonNode schemas = openApi("/edge/management/v1").at("/components/schemas");
        JsonNode inFile = Json.read(Shape.schema()).at("/definitions/service/properties");

        assertThat(schemas.at("/ServiceCreate/properties").fieldNames())
                .toIterable()
                .containsExactlyElementsOf(inFile::fieldNames);
        assertThat(schemas.at("/ServiceCreate/properties/terminatorStrategy/enum"))
                .isEqualTo(inFile.at("/terminatorStrategy/enum"));
        assertThat(schemas.at("/IdentityCreate/properties").has("authPolicyId")).isTrue();
        assertThat(schemas.required("AuthPolicyPatch").findValues("required")).isEmpty();
        assertThat(schemas.findValues("default"))
                .as("a generated client would send them in each PATCH")
                .isEmpty();
    }

    @Test
    void noDocumentHasAUnion() {
        for (String base : List.of("/edge/management/v1", "/edge/client/v1", "/fabric/v1")) {
            assertThat(openApi(base).findValues("oneOf"))
                    .as("generated Java clients fail at them")
                    .isEmpty();
        }
    }

    @Test
    void theOptionalListsAndMapsOfARequestAreNullable() {
        JsonNode schemas = openApi("/edge/management/v1").at("/components/schemas");

        assertThat(List.of(
                        "/ServicePatch/properties/roleAttributes",
                        "/ServicePatch/properties/tags",
                        "/AuthPolicyPatch/properties/primary/properties/extJwt/properties/allowedSigners",
                        "/FileIdentity/properties/appData"))
                .as("a generated Java client would send them empty")
                .allMatch(field -> schemas.at(field + "/nullable").asBoolean());
        assertThat(schemas.at("/CaCreate/properties/identityRoles").has("nullable"))
                .isFalse();
    }

    @Test
    void eachObjectAdmitsTheFieldsOfALaterRelease() {
        assertThat(openApi("/edge/management/v1").at("/components/schemas").findParents("properties"))
                .isNotEmpty()
                .allMatch(object -> object.path("additionalProperties").booleanValue());
    }

    private JsonNode openApi(String base) {
        return world.send("GET", base + "/openapi.json", "", "").ok().json();
    }

    private JsonNode document(String id) throws Exception {
        String text =
                world.getAs("application/json", SPECS + "/" + id + "/spec").body();
        return Json.mapper().readTree(text);
    }
}
