package io.zitipekko.actors.model.type;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.zitipekko.actors.model.pattern.LinearPattern;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Limits the cost of a JSON schema before it is compiled or used. Checks its size and nesting, its patterns, and the
 * number of schemas that its references apply to one value.
 */
final class SchemaShape {
    /** Maximum number of values in the schema. */
    static final int MAX_VALUES = 10_000;

    static final int MAX_NESTING = 50;
    /**
     * Maximum number of schemas that check the same value. Thirty definitions that each refer twice to the next one
     * would make a billion.
     */
    static final int MAX_PER_VALUE = 1000;

    /** The schemas of these keywords check the same value as the schema around them. */
    private static final Set<String> SAME_VALUE =
            Set.of("allOf", "anyOf", "oneOf", "not", "if", "then", "else", "dependencies");
    /** The schemas of these keywords check a part of the value, or nothing until another schema refers to them. */
    private static final Set<String> PARTS = Set.of(
            "properties",
            "patternProperties",
            "additionalProperties",
            "propertyNames",
            "items",
            "additionalItems",
            "contains",
            "definitions",
            "$defs");
    /** These keywords contain schemas by name. The others contain one schema or a list. */
    private static final Set<String> BY_NAME =
            Set.of("properties", "patternProperties", "definitions", "$defs", "dependencies");

    private final JsonNode root;
    private final Map<JsonNode, Integer> perValue = new IdentityHashMap<>();
    private final Set<JsonNode> underWay = Collections.newSetFromMap(new IdentityHashMap<>());
    private int values;
    /** Whether an inner schema has an {@code $id}. References may then use this id, and the compiler resolves them. */
    private boolean innerIds;

    private SchemaShape(JsonNode root) {
        this.root = root;
    }

    /** @throws IllegalArgumentException if {@code schema} exceeds a limit; the message names the limit */
    static void check(JsonNode schema) {
        SchemaShape shape = new SchemaShape(schema);
        shape.measure(schema, 1);
        shape.checkAll();
    }

    private void measure(JsonNode node, int nesting) {
        values++;
        if (values > MAX_VALUES) {
            throw new IllegalArgumentException("more than " + MAX_VALUES + " values");
        }
        if (nesting > MAX_NESTING) {
            throw new IllegalArgumentException("nested more than " + MAX_NESTING + " levels deep");
        }
        innerIds |= node.path("$id").isTextual() || node.path("id").isTextual();
        for (JsonNode part : node) {
            measure(part, nesting + 1);
        }
    }

    private void checkAll() {
        Set<JsonNode> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        Deque<JsonNode> waiting = new ArrayDeque<>(List.of(root));
        while (!waiting.isEmpty()) {
            JsonNode schema = waiting.remove();
            if (seen.add(schema)) {
                checkPatterns(schema);
                perValue(schema, 0);
                waiting.addAll(schemas(schema, PARTS));
                waiting.addAll(sameValue(schema));
            }
        }
    }

    private static void checkPatterns(JsonNode schema) {
        if (schema.path("pattern").isTextual()) {
            LinearPattern.compile(schema.path("pattern").asText());
        }
        schema.path("patternProperties").fieldNames().forEachRemaining(LinearPattern::compile);
    }

    /** The number of schemas that check a value when {@code schema} checks it. */
    private int perValue(JsonNode schema, int depth) {
        Integer known = perValue.get(schema);
        if (known != null) {
            return known;
        }
        if (!underWay.add(schema)) {
            throw new IllegalArgumentException(
                    "a schema refers to itself for the same value, so validation would never terminate");
        }
        int sum = 1;
        for (JsonNode part : sameValue(schema)) {
            sum += depth < MAX_PER_VALUE ? perValue(part, depth + 1) : MAX_PER_VALUE;
            if (sum > MAX_PER_VALUE) {
                throw new IllegalArgumentException(
                        "more than " + MAX_PER_VALUE + " schemas for one value, once its references are followed");
            }
        }
        underWay.remove(schema);
        perValue.put(schema, sum);
        return sum;
    }

    private List<JsonNode> sameValue(JsonNode schema) {
        List<JsonNode> found = schemas(schema, SAME_VALUE);
        if (schema.path("$ref").isTextual()) {
            JsonNode target = target(schema.path("$ref").asText());
            if (target.isObject()) {
                found.add(target);
            }
        }
        return found;
    }

    private static List<JsonNode> schemas(JsonNode schema, Set<String> keywords) {
        List<JsonNode> found = new ArrayList<>();
        schema.fields().forEachRemaining(field -> {
            if (keywords.contains(field.getKey())) {
                JsonNode value = field.getValue();
                if (value.isArray() || BY_NAME.contains(field.getKey())) {
                    value.forEach(found::add);
                } else {
                    found.add(value);
                }
            }
        });
        found.removeIf(part -> !part.isObject());
        return found;
    }

    private JsonNode target(String reference) {
        JsonNode target = MissingNode.getInstance();
        if (reference.equals("#")) {
            target = root;
        } else if (reference.startsWith("#/")) {
            target = root.at(URLDecoder.decode(reference.substring(1).replace("+", "%2B"), StandardCharsets.UTF_8));
        }
        if (target.isMissingNode() && !innerIds) {
            throw new IllegalArgumentException("the reference '" + reference
                    + "' has no target in this schema: put the target in 'definitions'; external documents"
                    + " are not read");
        }
        return target;
    }
}
