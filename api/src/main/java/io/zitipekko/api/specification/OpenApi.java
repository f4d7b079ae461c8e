package io.zitipekko.api.specification;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.api.http.ApiRoutes.Operation;
import io.zitipekko.api.http.Json;
import io.zitipekko.api.http.answer.ApiResponse;
import io.zitipekko.api.management.identity.Permissions;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The OpenAPI 3.0 document of an API. The routes give its operations, their content types and who may call them. {@link Descriptions} give the
 * rest. An operation without a description has no {@code operationId}.
 */
public final class OpenApi {

    private static final Pattern VARIABLE = Pattern.compile("\\{([^}]+)}");

    private static final List<Line> ERRORS = Line.parse("""
            400 error  The request is invalid. The cause says why.
            401 error  UNAUTHORIZED: the token is missing or invalid, or the caller lacks a permission.
            404 error  NOT_FOUND.
            413 bare TooLargeResponse  The body is too large.
            429 error  The controller is busy. Retry later.
            503 error  CLUSTER_NO_LEADER or TIMEOUT. A change may have been made.
            default error  Another error.
            """);

    private static final Line NO_DATA = Line.parse("200 empty").getFirst();

    private final Descriptions descriptions;
    private final Schemas schemas;
    private final ObjectNode errors = Json.object();

    private OpenApi(String api) {
        this.descriptions = new Descriptions(api);
        this.schemas = new Schemas(descriptions);
        ERRORS.forEach(error -> errors.set(errorName(error), response(error, List.of(ApiResponse.JSON))));
    }

    /** @param basePath that of the management, client or fabric API */
    public static ObjectNode of(String basePath, String version, Collection<Operation> operations) {
        String name = basePath.replaceFirst(".*/(\\w+)/v1", "$1");
        OpenApi api = new OpenApi(name);
        ObjectNode out = Json.object().put("openapi", "3.0.3");
        out.putObject("info").put("title", "ziti-pekko " + name + " API").put("version", version);
        out.putArray("servers").addObject().put("url", basePath);
        ObjectNode credentials = Json.object();
        credentials
                .putObject("bearer")
                .put("type", "http")
                .put("scheme", "bearer")
                .put(
                        "description",
                        "The token from 'ziti-pekko login token', from POST authenticate, or from an OIDC login.");
        credentials
                .putObject("ztSession")
                .put("type", "apiKey")
                .put("in", "header")
                .put("name", "zt-session")
                .put("description", "The token from POST authenticate.");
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
                .forEach(variable -> addParameter(out, variable.group(1), "path", true, schemas.of("string")));
        descriptions.of(operation).ifPresent(line -> describe(operation, line, out));
        ObjectNode responses = out.withObjectProperty("responses");
        ERRORS.stream()
                .filter(error -> out.has("requestBody") || !error.word(0).equals("413"))
                .forEach(error -> responses.putIfAbsent(
                        error.word(0), Json.object().put("$ref", "#/components/responses/" + errorName(error))));
        return out;
    }

    private static String errorName(Line error) {
        return error.word(0).replace("default", "Other") + "Error";
    }

    private void describe(Operation operation, Line description, ObjectNode out) {
        out.put("operationId", description.word(2)).put("summary", description.text());
        ObjectNode responses = out.putObject("responses");
        if (description.children().stream().noneMatch(line -> line.word(0).matches("[12]\\d\\d"))) {
            responses.set(NO_DATA.word(0), response(NO_DATA, List.of(ApiResponse.JSON)));
        }
        for (Line line : description.children()) {
            switch (line.word(0)) {
                case "query", "header" -> {
                    ObjectNode all = schemas.inline(line.word(1), line.children());
                    all.path("properties")
                            .properties()
                            .forEach(field -> addParameter(
                                    out,
                                    field.getKey(),
                                    line.word(0),
                                    Schemas.isRequired(all, field.getKey()),
                                    (ObjectNode) field.getValue()));
                }
                case "body", "body?" -> {
                    ObjectNode body = schemas.of(line.word(1), line);
                    schemas.letOmit(body);
                    out.putObject("requestBody")
                            .put("required", line.word(0).equals("body"))
                            .set("content", content(operation.media().read().subList(0, 1), body));
                }
                default ->
                    responses.set(line.word(0), response(line, operation.media().written()));
            }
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

    /** @param written the route's content types. They always include JSON, which a route with text or an image never writes */
    private ObjectNode response(Line line, List<String> written) {
        ObjectNode out = Json.object().put("description", line.text().isEmpty() ? "Success." : line.text());
        Line fields = new Line(line.words(), "", line.children());
        String type = line.word(2);
        List<String> json = List.of(ApiResponse.JSON);
        return switch (line.word(1)) {
            case "none" -> out;
            case "page" -> out.set("content", Json.object().set(written.getFirst(), Json.object()));
            case "error" -> out.set("content", content(json, schemas.of("ErrorResponse")));
            case "empty" ->
                out.set("content", content(json, schemas.named("EmptyResponse", () -> data(Schemas.typed("object")))));
            case "data" -> out.set("content", content(json, named(type, "Response", data(schemas.of(type, fields)))));
            case "list" -> out.set("content", content(json, named(type, "List", list(schemas.of(type, fields)))));
            case "bare" ->
                out.set(
                        "content",
                        content(
                                List.of("string", "binary").contains(type) ? written.subList(0, 1) : written,
                                schemas.of(type, fields)));
            default ->
                throw new IllegalArgumentException(
                        line.words() + " (expected: STATUS data|list|bare|page|empty|error|none)");
        };
    }

    /** A generator makes one class for all operations that return a named type. */
    private ObjectNode named(String type, String suffix, ObjectNode envelope) {
        return type.matches("[A-Z]\\w*") ? schemas.named(type + suffix, () -> envelope) : envelope;
    }

    private ObjectNode data(ObjectNode data) {
        ObjectNode envelope = Schemas.typed("object");
        Schemas.put(envelope, "data", data, true);
        Schemas.put(envelope, "meta", schemas.of("Meta"), false);
        return envelope;
    }

    private ObjectNode list(ObjectNode item) {
        ObjectNode envelope = data(Schemas.listOf(item));
        Schemas.put(envelope, "meta", schemas.of("ListMeta"), true);
        return envelope;
    }

    private static JsonNode content(List<String> types, JsonNode schema) {
        ObjectNode content = Json.object();
        types.forEach(type -> content.putObject(type).set("schema", schema));
        return content;
    }
}
