package io.zitipekko.api.specification;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.api.http.ApiRoutes.Operation;
import io.zitipekko.api.http.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.Yaml;

/**
 * The written part of one API's OpenAPI document: what its own file has, then what {@code shared.yaml} has, then the usual operations
 * of its resources (design/api-descriptions.md).
 */
final class Descriptions {

    /** The routes decide which of these operations exist. */
    private static final String USUAL = """
            /%1$s:
              get:
                operationId: list%2$s
                summary: List %3$s
                parameters: [{name: paging, in: query, explode: true, schema: {$ref: '#/components/schemas/Paging'}}]
                responses:
                  '200': {description: Success., content: {application/json: {schema: {$ref: '#/components/schemas/%4$sList'}}}}
              post:
                operationId: create%4$s
                summary: Create %5$s
                requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/%4$sCreate'}}}}
                responses:
                  '201': {description: Success., content: {application/json: {schema: {$ref: '#/components/schemas/CreatedResponse'}}}}
            /%1$s/{id}:
              get:
                operationId: get%4$s
                summary: Get %5$s
                responses:
                  '200': {description: Success., content: {application/json: {schema: {$ref: '#/components/schemas/%4$sResponse'}}}}
              put:
                operationId: update%4$s
                summary: Replace %5$s. Absent fields get their defaults
                requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/%6$s'}}}}
                responses: {'200': {$ref: '#/components/responses/Empty'}}
              patch:
                operationId: patch%4$s
                summary: Change the given fields of %5$s
                requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/%4$sPatch'}}}}
                responses: {'200': {$ref: '#/components/responses/Empty'}}
              delete:
                operationId: delete%4$s
                summary: Delete %5$s
                responses: {'200': {$ref: '#/components/responses/Empty'}}
            """;

    private static final String NESTED = """
            operationId: list%s%s
            summary: List the %s of %s
            parameters: [{name: paging, in: query, explode: true, schema: {$ref: '#/components/schemas/Paging'}}]
            responses:
              '200': {description: Success., content: {application/json: {schema: {$ref: '#/components/schemas/%sList'}}}}
            """;

    private static final String PATCH = "{type: object, allOf: [{$ref: '#/components/schemas/%s'}], x-partial: true}";

    private static final Pattern WORD_START = Pattern.compile("(?:^|-)(.)");

    private final ObjectNode resources = Json.object();
    private final ObjectNode paths = Json.object();
    private final ObjectNode components = Json.object();

    Descriptions(String api) {
        for (String name : List.of(api, "shared")) {
            JsonNode file = file(name);
            file.path("x-resources").forEachEntry(resources::putIfAbsent);
            addAbsent(file.path("paths"), paths);
            addAbsent(file.path("components"), components);
        }
        resources.forEachEntry(this::addUsual);
    }

    /** @param name of an API, or {@code shared} */
    private static JsonNode file(String name) {
        try (InputStream in = Objects.requireNonNull(Descriptions.class.getResourceAsStream(name + ".yaml"), name)) {
            return Json.tree(new Yaml().load(in));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ObjectNode parse(String yaml) {
        return (ObjectNode) Json.tree(new Yaml().load(yaml));
    }

    /** Merges two levels: the methods of each path, or the names of each kind of component. */
    private static void addAbsent(JsonNode groups, ObjectNode known) {
        groups.forEachEntry((name, group) -> group.forEachEntry(known.withObjectProperty(name)::putIfAbsent));
    }

    private void addUsual(String path, JsonNode resource) {
        String type = resource.path("type").asText();
        String whole = type + (schema(type + "Update").isPresent() ? "Update" : "Create");
        ObjectNode usual =
                parse(USUAL.formatted(path, capitalized(path), path.replace('-', ' '), type, noun(type), whole));
        ObjectNode list = usual.withObjectProperty("/" + path).withObjectProperty("get");
        resource.path("parameters").forEach(list.withArrayProperty("parameters")::add);
        addAbsent(usual, paths);
        if (JavaSchemas.body(type + "Patch").isEmpty()) {
            components.withObjectProperty("schemas").putIfAbsent(type + "Patch", parse(PATCH.formatted(whole)));
        }
    }

    Optional<JsonNode> schema(String name) {
        return components.path("schemas").optional(name);
    }

    /** @param kind such as {@code responses} */
    JsonNode components(String kind) {
        return components.required(kind);
    }

    Optional<JsonNode> of(Operation operation) {
        return paths.path(operation.path())
                .optional(operation.method().toLowerCase(Locale.ROOT))
                .or(() -> operation.method().equals("GET") ? nested(operation.path()) : Optional.empty());
    }

    /** A list of one resource below an entity of another. */
    private Optional<JsonNode> nested(String path) {
        String[] parts = path.substring(1).split("/\\{id}/", -1);
        if (parts.length != 2 || !resources.has(parts[0]) || !resources.has(parts[1])) {
            return Optional.empty();
        }
        String owner = resources.path(parts[0]).path("type").asText();
        String listed = resources.path(parts[1]).path("type").asText();
        return Optional.of(
                parse(NESTED.formatted(owner, capitalized(parts[1]), parts[1].replace('-', ' '), noun(owner), listed)));
    }

    /** {@code EdgeRouters} for {@code edge-routers}. */
    static String capitalized(String words) {
        return WORD_START.matcher(words).replaceAll(start -> start.group(1).toUpperCase(Locale.ROOT));
    }

    private static String noun(String type) {
        return "one " + type.replaceAll("(?<=.)(?=[A-Z])", " ").toLowerCase(Locale.ROOT);
    }
}
