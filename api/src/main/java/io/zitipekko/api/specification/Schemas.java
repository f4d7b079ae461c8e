package io.zitipekko.api.specification;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.api.entity.Shapes;
import io.zitipekko.api.http.Json;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finishes the written schemas of {@link Descriptions}, and collects the named ones that a document uses. It replaces our
 * {@code x-} keys, and merges the parts of an object, because generated clients handle {@code allOf} badly. Not thread-safe.
 */
final class Schemas {

    private static final String REFERENCE = "#/components/schemas/";
    private static final List<String> ADJUSTMENTS = List.of("x-without", "x-required", "x-optional", "x-nullable");

    private final Descriptions descriptions;
    private final ObjectNode components = Json.object();

    Schemas(Descriptions descriptions) {
        this.descriptions = descriptions;
    }

    ObjectNode components() {
        return components;
    }

    static ObjectNode described(ObjectNode schema, String text) {
        return text.isEmpty() ? schema : extensible(schema).put("description", text);
    }

    /** A reference to a written schema, to a record of the bodies, or to the envelope of one of them. */
    ObjectNode of(String name) {
        Optional<JsonNode> written = descriptions.schema(name);
        if (written.isPresent()) {
            return isAlias(written.get()) ? of(written.get()) : named(name, () -> of(written.get()));
        }
        return JavaSchemas.body(name)
                .map(body -> new JavaSchemas(this).of(body, false))
                .orElseGet(() -> named(name, () -> envelope(name)));
    }

    private static boolean isAlias(JsonNode written) {
        return written.has("$ref") || written.has("x-java");
    }

    ObjectNode of(JsonNode written) {
        ObjectNode schema = core(written);
        return described(
                written.path("nullable").asBoolean() ? nullable(schema) : schema,
                written.path("description").asText());
    }

    /** Like {@link #of(String)}, but never a reference. */
    ObjectNode inline(String name) {
        return descriptions
                .schema(name)
                .map(this::inline)
                .or(() -> JavaSchemas.body(name).map(body -> new JavaSchemas(this).of(body, true)))
                .orElseThrow(() -> undescribed(name));
    }

    ObjectNode inline(JsonNode written) {
        if (written.has("$ref")) {
            return inline(target(written));
        }
        return written.has("x-java") ? java(written, true) : core(written);
    }

    private static String target(JsonNode reference) {
        return reference.required("$ref").asText().substring(REFERENCE.length());
    }

    /** Without {@code nullable} and {@code description}. */
    private ObjectNode core(JsonNode written) {
        if (written.has("$ref")) {
            return of(target(written));
        }
        if (written.has("x-java")) {
            return java(written, false);
        }
        if (written.has("x-file")) {
            String part = written.required("x-file").asText();
            return part.equals("#") ? FileSchemas.file(this) : FileSchemas.entity(part);
        }
        if (written.has("allOf") && !written.has("type")) {
            return of(written.required("allOf").required(0));
        }
        if (written.has("allOf") || written.has("properties")) {
            return object(written);
        }
        ObjectNode schema = written.<ObjectNode>deepCopy().without(List.of("nullable", "description"));
        for (String inner : List.of("items", "additionalProperties")) {
            if (written.path(inner).isObject()) {
                schema.set(inner, of(written.required(inner)));
            }
        }
        return schema;
    }

    private ObjectNode java(JsonNode written, boolean inline) {
        return new JavaSchemas(this)
                .of(JavaSchemas.named(written.required("x-java").asText()), inline);
    }

    /** {@code GrantResponse} has one {@code Grant} as its data, and {@code GrantList} a page of them. */
    private ObjectNode envelope(String name) {
        ObjectNode envelope = typed("object");
        if (name.endsWith("Response")) {
            put(envelope, "data", of(name.replaceFirst("Response$", "")), true);
            put(envelope, "meta", of("Meta"), false);
        } else if (name.endsWith("List")) {
            put(envelope, "data", listOf(of(name.replaceFirst("List$", ""))), true);
            put(envelope, "meta", of("ListMeta"), true);
        } else {
            throw undescribed(name);
        }
        return envelope;
    }

    private static IllegalArgumentException undescribed(String name) {
        return new IllegalArgumentException("schema '" + name + "' is not described");
    }

    /** A reference to the schema of this name, which is made at its first use. */
    ObjectNode named(String name, Supplier<ObjectNode> schema) {
        if (!components.has(name)) {
            components.set(name, schema.get());
        }
        return Json.object().put("$ref", REFERENCE + name);
    }

    /** A field of a later part replaces that of an earlier one. */
    private ObjectNode object(JsonNode written) {
        ObjectNode object = typed("object");
        written.path("allOf").forEach(part -> putAll(object, inline(part)));
        written.path("properties")
                .forEachEntry((name, field) -> put(object, name, of(field), isRequired(written, name)));
        if (written.path("x-partial").asBoolean()) {
            object.findParents("required").forEach(nested -> ((ObjectNode) nested).remove("required"));
        }
        ADJUSTMENTS.stream().filter(written::has).forEach(how -> adjust(object, how, written.required(how)));
        return object;
    }

    private static void adjust(ObjectNode object, String how, JsonNode paths) {
        if (how.equals("x-required")) {
            object.remove("required");
        }
        for (JsonNode each : paths) {
            String path = each.asText();
            int dot = path.lastIndexOf('.');
            ObjectNode owner = dot < 0 ? object : field(object, path.substring(0, dot));
            adjust(owner.has("items") ? owner.withObjectProperty("items") : owner, how, path.substring(dot + 1));
        }
    }

    private static void adjust(ObjectNode object, String how, String name) {
        ObjectNode field = field(object, name);
        switch (how) {
            case "x-required" -> put(object, name, field.without("nullable"), true);
            case "x-optional" -> put(object, name, field, false);
            case "x-nullable" -> put(object, name, nullable(field), isRequired(object, name));
            case "x-without" -> {
                put(object, name, field, false);
                object.withObjectProperty("properties").remove(name);
            }
            default -> throw new IllegalArgumentException(how + " (expected: one of " + ADJUSTMENTS + ")");
        }
    }

    private static ObjectNode field(ObjectNode object, String name) {
        if (object.path("properties").get(name) instanceof ObjectNode field) {
            return field;
        }
        throw new IllegalArgumentException("field '" + name + "' is not described in " + object);
    }

    /** Adds a field to the schema of an object, or replaces it. */
    static void put(ObjectNode object, String name, JsonNode field, boolean required) {
        object.withObjectProperty("properties").set(name, field);
        ArrayNode names = object.withArrayProperty("required")
                .removeIf(each -> each.asText().equals(name));
        if (required) {
            names.add(name);
        } else if (names.isEmpty()) {
            object.remove("required");
        }
    }

    static void putAll(ObjectNode object, ObjectNode other) {
        other.path("properties")
                .properties()
                .forEach(each -> put(object, each.getKey(), each.getValue(), isRequired(other, each.getKey())));
    }

    static boolean isRequired(JsonNode object, String name) {
        return object.path("required")
                .valueStream()
                .anyMatch(each -> each.asText().equals(name));
    }

    static ObjectNode typed(String type) {
        return Json.object().put("type", type);
    }

    static ObjectNode words(List<String> words) {
        return typed("string").set("enum", Shapes.texts(words));
    }

    static ObjectNode listOf(JsonNode item) {
        return typed("array").set("items", item);
    }

    static ObjectNode mapOf(JsonNode value) {
        return typed("object").set("additionalProperties", value);
    }

    static ObjectNode nullable(ObjectNode schema) {
        return extensible(schema).put("nullable", true);
    }

    /**
     * Makes the optional lists and maps of a request's schema nullable, which the routes read as absent. Generated Java clients would
     * otherwise send them empty, so that each PATCH would clear them.
     */
    void letOmit(JsonNode schema) {
        if (schema.has("$ref")) {
            letOmit(components.required(target(schema)));
        }
        schema.path("properties").properties().forEach(field -> {
            JsonNode value = field.getValue();
            if ((value.has("items") || value.has("additionalProperties")) && !isRequired(schema, field.getKey())) {
                nullable((ObjectNode) value);
            }
            letOmit(value);
        });
        Stream.of(schema.path("items"), schema.path("additionalProperties"), schema.at("/allOf/0"))
                .filter(JsonNode::isObject)
                .forEach(this::letOmit);
    }

    /** Spells out OpenAPI's default, without which a generated Java client refuses the new fields of a later release. */
    static void admitFurtherFields(JsonNode node) {
        node.forEach(Schemas::admitFurtherFields);
        if (node instanceof ObjectNode schema && schema.path("type").isTextual() && schema.has("properties")) {
            schema.put("additionalProperties", true);
        }
    }

    /**
     * In OpenAPI 3.0, {@code nullable} widens only the {@code type} beside it. So an enum must list null, and a reference needs a
     * schema of its own.
     */
    void admitNull(JsonNode node) {
        for (JsonNode child : node.valueStream().toList()) {
            admitNull(child);
        }
        if (!(node instanceof ObjectNode schema) || !schema.path("nullable").booleanValue()) {
            return;
        }
        if (schema.get("enum") instanceof ArrayNode words && words.valueStream().noneMatch(JsonNode::isNull)) {
            words.addNull();
        }
        if (schema.has("allOf")) {
            String name = target(schema.at("/allOf/0"));
            ObjectNode reference = named(name + "OrNull", () -> {
                ObjectNode copy = nullable(components.required(name).deepCopy());
                admitNull(copy);
                return copy;
            });
            schema.putArray("allOf").add(reference);
            schema.remove("nullable");
        }
    }

    /** OpenAPI 3.0 ignores whatever stands beside a reference. */
    private static ObjectNode extensible(ObjectNode schema) {
        return schema.has("$ref") ? Json.object().set("allOf", Json.array().add(schema)) : schema;
    }
}
