package io.zitipekko.api.specification;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.api.http.ApiRoutes.Operation;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.management.identity.Permissions;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The OpenAPI 3.0 document of an API. The routes give its operations and who may call them. {@link Descriptions} give the
 * rest. An operation without a description has no {@code operationId}.
 */
public final class OpenApi {

    private static final Pattern VARIABLE = Pattern.compile("\\{([^}]+)}");

    private static final String RESPONSES = "#/components/responses/";

    /** Any operation may answer with these. */
    private static final List<String> ERRORS = List.of("400", "401", "404", "413", "429", "503", "default");

    private final Descriptions descriptions;
    private final Schemas schemas;
    private final ObjectNode errors = Json.object();

    private OpenApi(String api) {
        this.descriptions = new Descriptions(api);
        this.schemas = new Schemas(descriptions);
        for (String status : ERRORS) {
            String name = errorName(status);
            errors.set(name, withSchemas(descriptions.components("responses").required(name)));
        }
    }

    /** @param basePath that of the management, client or fabric API */
    public static ObjectNode of(String basePath, String version, Collection<Operation> operations) {
        String name = basePath.replaceFirst(".*/(\\w+)/v1", "$1");
        OpenApi api = new OpenApi(name);
        ObjectNode out = Json.object().put("openapi", "3.0.3");
        out.putObject("info").put("title", "ziti-pekko " + name + " API").put("version", version);
        out.putArray("servers").addObject().put("url", basePath);
        JsonNode credentials = api.descriptions.components("securitySchemes");
        credentials
                .fieldNames()
                .forEachRemaining(
                        scheme -> out.withArrayProperty("security").addObject().putArray(scheme));
        ObjectNode paths = out.putObject("paths");
        operations.forEach(operation -> paths.withObjectProperty(operation.path())
                .set(operation.method().toLowerCase(Locale.ROOT), api.operation(operation)));
        ObjectNode components = out.putObject("components");
        components.set("securitySchemes", credentials);
        components.set("responses", api.errors);
        components.set("schemas", api.schemas.components());
        api.schemas.admitNull(out);
        Schemas.admitFurtherFields(components);
        paths.findValues("responses").forEach(Schemas::admitFurtherFields);
        return out;
    }

    private ObjectNode operation(Operation operation) {
        ObjectNode out = Json.object();
        out.putArray("tags").add(operation.path().replaceFirst("^/\\.?([\\w-]+).*", "$1"));
        if (operation.access().isAnonymous()) {
            out.putArray("security");
        } else {
            out.put("description", "Needs " + operation.access().needs(Permissions::isKnown) + ".");
        }
        VARIABLE.matcher(operation.path())
                .results()
                .forEach(variable -> addParameter(out, variable.group(1), "path", true, Schemas.typed("string")));
        descriptions.of(operation).ifPresent(written -> describe(written, out));
        ObjectNode responses = out.withObjectProperty("responses");
        ERRORS.stream()
                .filter(status -> out.has("requestBody") || !status.equals("413"))
                .forEach(status ->
                        responses.putIfAbsent(status, Json.object().put("$ref", RESPONSES + errorName(status))));
        return out;
    }

    private static String errorName(String status) {
        return status.replace("default", "Other") + "Error";
    }

    private void describe(JsonNode written, ObjectNode out) {
        out.set("operationId", written.required("operationId"));
        out.set("summary", written.required("summary"));
        written.path("parameters").forEach(parameter -> addParameters(parameter, out));
        if (written.has("requestBody")) {
            ObjectNode body = withSchemas(written.required("requestBody"));
            body.required("content").forEach(content -> schemas.letOmit(content.required("schema")));
            out.set("requestBody", body);
        }
        ObjectNode responses = out.putObject("responses");
        written.required("responses").forEachEntry((status, response) -> responses.set(status, response(response)));
    }

    private ObjectNode response(JsonNode written) {
        return withSchemas(written.optional("$ref")
                .map(reference -> reference.asText().substring(RESPONSES.length()))
                .map(descriptions.components("responses")::required)
                .orElse(written));
    }

    /** A copy of a request body or a response, with finished schemas. */
    private ObjectNode withSchemas(JsonNode written) {
        ObjectNode out = written.deepCopy();
        for (JsonNode content : out.path("content")) {
            content.optional("schema").ifPresent(schema -> ((ObjectNode) content).set("schema", schemas.of(schema)));
        }
        return out;
    }

    /** Lists each field of an exploded object as a parameter, so that generated clients take them one by one. */
    private void addParameters(JsonNode written, ObjectNode operation) {
        String in = written.required("in").asText();
        if (!written.path("explode").asBoolean()) {
            ObjectNode schema = Schemas.described(
                    schemas.of(written.required("schema")),
                    written.path("description").asText());
            addParameter(
                    operation,
                    written.required("name").asText(),
                    in,
                    written.path("required").asBoolean(),
                    schema);
            return;
        }
        ObjectNode all = schemas.inline(written.required("schema"));
        for (Map.Entry<String, JsonNode> field : all.path("properties").properties()) {
            addParameter(operation, field.getKey(), in, Schemas.isRequired(all, field.getKey()), (ObjectNode)
                    field.getValue());
        }
    }

    private static void addParameter(
            ObjectNode operation, String name, String in, boolean required, ObjectNode schema) {
        ObjectNode parameter = operation.withArrayProperty("parameters").addObject();
        parameter.put("name", name).put("in", in).put("required", required).set("schema", schema);
        if (schema.has("description")) {
            parameter.set("description", schema.remove("description"));
        }
    }
}
