package io.zitipekko.api.specification;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.api.entity.Shapes;
import io.zitipekko.api.http.Json;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Turns described types into the schemas of OpenAPI 3.0, and collects the named ones that a document uses. Not thread-safe. */
final class Schemas {

    private static final String REFERENCE = "#/components/schemas/";
    private static final Pattern RANGE = Pattern.compile("int\\((-?\\d+)\\.\\.(\\d*)\\)");

    private final Descriptions descriptions;
    private final ObjectNode components = Json.object();

    Schemas(Descriptions descriptions) {
        this.descriptions = descriptions;
    }

    ObjectNode components() {
        return components;
    }

    /** @param line has the text about it, and the fields of its innermost {@code object} */
    ObjectNode of(String type, Line line) {
        return described(of(type, line.children(), false), line.text());
    }

    static ObjectNode described(ObjectNode schema, String text) {
        return text.isEmpty() ? schema : extensible(schema).put("description", text);
    }

    ObjectNode of(String type) {
        return of(type, List.of(), false);
    }

    /** Like {@link #of}, but never a reference. */
    ObjectNode inline(String type, List<Line> fields) {
        return of(type, fields, true);
    }

    private ObjectNode of(String type, List<Line> fields, boolean inline) {
        if (type.endsWith("?")) {
            return nullable(of(type.substring(0, type.length() - 1), fields, false));
        }
        if (type.startsWith("[") || type.startsWith("{")) {
            ObjectNode inner = of(type.substring(1, type.length() - 1), fields, false);
            return type.startsWith("[") ? listOf(inner) : mapOf(inner);
        }
        if (type.startsWith("java:")) {
            return new JavaSchemas(this).of(JavaSchemas.named(type.substring("java:".length())), inline);
        }
        if (type.startsWith("file:")) {
            return type.equals("file:") ? FileSchemas.file(this) : FileSchemas.entity(type.substring("file:".length()));
        }
        if (type.contains("|")) {
            return words(List.of(type.replaceFirst("^\\|", "").split("\\|")));
        }
        Matcher range = RANGE.matcher(type);
        if (range.matches()) {
            ObjectNode number = of("int").put("minimum", Long.parseLong(range.group(1)));
            return range.group(2).isEmpty() ? number : number.put("maximum", Long.parseLong(range.group(2)));
        }
        return switch (type) {
            case "string" -> typed("string");
            case "binary" -> typed("string").put("format", "binary");
            case "time" -> typed("string").put("format", "date-time");
            case "int" -> typed("integer").put("format", "int64");
            case "number" -> typed("number");
            case "bool" -> typed("boolean");
            case "any" -> Json.object();
            case "object", "" -> fields.isEmpty() ? typed("object").put("additionalProperties", true) : object(fields);
            default ->
                descriptions
                        .type(type)
                        .map(line -> described(line, inline))
                        .or(() -> JavaSchemas.body(type).map(body -> new JavaSchemas(this).of(body, inline)))
                        .orElseThrow(() -> new IllegalArgumentException("type '" + type + "' is not described"));
        };
    }

    private ObjectNode described(Line type, boolean inline) {
        if (inline) {
            return inline(type.word(2), type.children());
        }
        boolean alias = type.word(2).matches("[A-Z]\\w*|java:.*");
        return alias ? of(type.word(2)) : named(type.word(1), () -> of(type.word(2), type));
    }

    /** A reference to the schema of this name, which is made at its first use. */
    ObjectNode named(String name, Supplier<ObjectNode> schema) {
        if (!components.has(name)) {
            components.set(name, schema.get());
        }
        return Json.object().put("$ref", REFERENCE + name);
    }

    private ObjectNode object(List<Line> fields) {
        ObjectNode object = typed("object");
        for (Line field : fields) {
            String first = field.word(0);
            if (first.startsWith("...")) {
                putAll(object, inline(first.substring("...".length()), List.of()));
            } else if (first.startsWith("@")) {
                adjust(object, first, field.words().subList(1, field.words().size()));
            } else {
                for (String name : first.split(",", -1)) {
                    put(object, name.replace("?", ""), of(field.word(1), field), !name.endsWith("?"));
                }
            }
        }
        return object;
    }

    private static void adjust(ObjectNode object, String how, List<String> names) {
        if (how.equals("@required")) {
            object.remove("required");
        } else if (names.isEmpty()) {
            object.findParents("required").forEach(nested -> ((ObjectNode) nested).remove("required"));
        }
        for (String path : names) {
            int dot = path.lastIndexOf('.');
            ObjectNode owner = dot < 0 ? object : field(object, path.substring(0, dot));
            adjust(owner.has("items") ? owner.withObjectProperty("items") : owner, how, path.substring(dot + 1));
        }
    }

    private static void adjust(ObjectNode object, String how, String name) {
        ObjectNode field = field(object, name);
        switch (how) {
            case "@required" -> put(object, name, field.without("nullable"), true);
            case "@optional" -> put(object, name, field, false);
            case "@nullable" -> put(object, name, nullable(field), isRequired(object, name));
            case "@without" -> {
                put(object, name, field, false);
                object.withObjectProperty("properties").remove(name);
            }
            default ->
                throw new IllegalArgumentException(how + " (expected: @required, @optional, @nullable or @without)");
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
            letOmit(components.required(schema.path("$ref").asText().substring(REFERENCE.length())));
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
            String name = schema.at("/allOf/0/$ref").asText().substring(REFERENCE.length());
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
