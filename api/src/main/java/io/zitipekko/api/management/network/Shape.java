package io.zitipekko.api.management.network;

import static io.zitipekko.bodies.json.SharedMapper.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.transport.text.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A part of the network file's JSON schema. The schema is the only list of the file's keys: it serves editors, gives YAML's
 * values their types, and has the defaults. Whether a value is allowed is up to the REST resources and the model. These
 * annotations connect it with them:
 *
 * <ul>
 *   <li>{@code x-names}, {@code x-roles}, {@code x-keys}: the section whose entities the values, roles or keys name
 *   <li>{@code x-api}: the field's name in the REST API, if it differs
 *   <li>{@code x-fixed}: the value cannot change, and the REST API ignores another one
 *   <li>{@code x-kept}: OpenZiti's export leaves the field out or empty, so such an entry in a list keeps the stored value
 *   <li>{@code x-openziti}: written only in OpenZiti's format
 *   <li>{@code readOnly}: OpenZiti's export has the field, but it is no setting
 * </ul>
 */
public final class Shape {
    private static final JsonNode SCHEMA = readSchema();

    /** A value of any type. */
    public static final Shape ANY = new Shape(JsonNodeFactory.instance.objectNode());

    /** A whole file. */
    public static final Shape FILE = new Shape(SCHEMA);

    private final JsonNode node;
    private final Set<String> types = new LinkedHashSet<>();
    private final Map<String, Shape> properties = new LinkedHashMap<>();
    private final @Nullable Shape others;
    private final @Nullable Shape items;

    private Shape(JsonNode given) {
        node = given.has("$ref") ? SCHEMA.at(given.path("$ref").asText().substring(1)) : given;
        JsonNode type = node.path("type");
        (type.isTextual() ? List.of(type) : type).forEach(each -> types.add(each.asText()));
        node.path("properties").properties().forEach(key -> properties.put(key.getKey(), new Shape(key.getValue())));
        others = node.path("additionalProperties").isObject() ? new Shape(node.path("additionalProperties")) : null;
        items = node.has("items") ? new Shape(node.path("items")) : null;
    }

    /** The schema as a file. */
    public static byte[] schema() {
        try (InputStream in = Shape.class.getResourceAsStream("network.schema.json")) {
            return Objects.requireNonNull(in, "network.schema.json is missing from the distribution")
                    .readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Not with the API's own reader, which the client package lacks. */
    private static JsonNode readSchema() {
        try {
            return JSON.readTree(schema());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The shape of a value in this map. */
    public Shape member(String key) {
        return properties.getOrDefault(key, others == null ? ANY : others);
    }

    /** The shape of a value in this list. */
    public Shape item() {
        return items == null ? ANY : items;
    }

    /** @param type a type of JSON schema, e.g. {@code string} */
    public boolean allows(String type) {
        return types.contains(type);
    }

    /** Whether values may contain a {@code #attribute}. */
    public boolean hasRoles() {
        return node.has("x-roles") || node.has("x-tests");
    }

    Map<String, Shape> properties() {
        return properties;
    }

    boolean is(String annotation) {
        return node.path(annotation).asBoolean();
    }

    @Nullable
    String note(String annotation) {
        return node.path(annotation).textValue();
    }

    @Nullable
    JsonNode fallback() {
        return node.get("default");
    }

    /**
     * Checks a value's keys and types. In the result, absent values are left out, and a single value in place of a list is a list.
     *
     * @return null if the value is absent or of the wrong type
     */
    @Nullable
    JsonNode checked(JsonNode value, Place at, Findings findings) {
        if (value.isNull() || value.isMissingNode()) {
            return null;
        }
        if (types.isEmpty()) {
            return value;
        }
        if (!allows(typeOf(value))) {
            findings.problem(at, Reason.predicate(shown(value) + " (expected: " + expected() + ")"));
            return null;
        }
        if (value.isObject()) {
            return checkedMap(value, at, findings);
        }
        if (items != null) {
            return checkedList(
                    value.isArray()
                            ? value
                            : JsonNodeFactory.instance.arrayNode().add(value),
                    at,
                    findings);
        }
        if (value.asText().isEmpty()) {
            return null;
        }
        if (node.has("enum") && node.path("enum").valueStream().noneMatch(value::equals)) {
            findings.problem(at, Reason.predicate(shown(value) + " (expected: " + expected() + ")"));
            return null;
        }
        return value;
    }

    private JsonNode checkedList(JsonNode list, Place at, Findings findings) {
        ArrayNode out = JsonNodeFactory.instance.arrayNode();
        for (int i = 0; i < list.size(); i++) {
            if (list.get(i).isNull() || "".equals(list.get(i).textValue())) {
                findings.problem(at.item(i), "an entry of the list is empty");
            }
            JsonNode item = item().checked(list.get(i), at.item(i), findings);
            if (item != null) {
                out.add(item);
            }
        }
        return out;
    }

    private JsonNode checkedMap(JsonNode map, Place at, Findings findings) {
        if (properties.isEmpty() && others == null) {
            return map;
        }
        ObjectNode out = JsonNodeFactory.instance.objectNode();
        for (Map.Entry<String, JsonNode> field : map.properties()) {
            String key = field.getKey();
            if (others == null && !properties.containsKey(key)) {
                findings.unknownKey(at.key(key), keys());
                continue;
            }
            JsonNode value = member(key).checked(field.getValue(), at.key(key), findings);
            if (value != null) {
                out.set(key, value);
            }
        }
        for (JsonNode key : node.path("required")) {
            if (!out.has(key.asText()) && !findings.hasProblem(at.key(key.asText()))) {
                findings.problem(at.key(key.asText()), Reason.predicate("is required"));
            }
        }
        return out;
    }

    /** The keys that people write. */
    List<String> keys() {
        return properties.keySet().stream()
                .filter(key -> !member(key).is("readOnly"))
                .toList();
    }

    private String expected() {
        if (node.has("enum")) {
            return "one of "
                    + node.path("enum").valueStream().map(JsonNode::asText).collect(Collectors.joining(", "));
        }
        return switch (types.iterator().next()) {
            case "object" -> "keys with values";
            case "array" -> "a list";
            case "integer" -> "a whole number";
            case "boolean" -> "true or false";
            default -> "text";
        };
    }

    private static String typeOf(JsonNode value) {
        return value.isIntegralNumber() ? "integer" : value.getNodeType().name().toLowerCase(Locale.ROOT);
    }

    private static String shown(JsonNode value) {
        return value.isObject() ? "has keys" : value.isArray() ? "is a list" : "is '" + value.asText() + "'";
    }
}
