package io.zitipekko.api.http;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Compares JSON with a schema of this document. Unlike a validator, it also reports each field that the schema does not name. */
record SchemaCheck(JsonNode document) {

    private static final String UNKNOWN = " is not described";

    List<String> differences(String at, JsonNode value, JsonNode schema) {
        if (value.isNull() && schema.path("nullable").asBoolean()) {
            return List.of();
        }
        if (schema.has("$ref")) {
            return differences(
                    at, value, document.at(schema.path("$ref").asText().substring(1)));
        }
        if (schema.has("allOf")) {
            return differences(at, value, schema.path("allOf").path(0));
        }
        if (!schema.has("type")) {
            return List.of();
        }
        if (!fits(value, schema)) {
            return List.of(at + " is " + typeOf(value) + " (described: "
                    + schema.path("type").asText() + ")");
        }
        if (schema.has("enum") && schema.path("enum").valueStream().noneMatch(value::equals)) {
            return List.of(at + " is " + value + " (described: " + schema.path("enum") + ")");
        }
        List<String> found = new ArrayList<>();
        if (value.isArray()) {
            value.forEach(item -> found.addAll(differences(at + "[]", item, schema.path("items"))));
        }
        schema.path("required")
                .valueStream()
                .filter(name -> !value.has(name.asText()))
                .forEach(name -> found.add(at + "." + name.asText() + " is missing"));
        value.properties().forEach(field -> {
            JsonNode named = schema.path("properties").path(field.getKey());
            JsonNode inner = schema.has("properties") ? named : schema.path("additionalProperties");
            found.addAll(
                    inner.isMissingNode()
                            ? List.of(at + "." + field.getKey() + UNKNOWN)
                            : differences(at + "." + field.getKey(), field.getValue(), inner));
        });
        return found;
    }

    /** Routes take more than they promise, such as null for an absent field, so only the names in a body count. */
    List<String> unknownFields(JsonNode body, JsonNode schema) {
        return schema.isMissingNode() && !body.isEmpty()
                ? List.of("body" + UNKNOWN)
                : differences("body", body, schema).stream()
                        .filter(text -> text.endsWith(UNKNOWN))
                        .toList();
    }

    private static boolean fits(JsonNode value, JsonNode schema) {
        return typeOf(value).equals(schema.path("type").asText());
    }

    private static String typeOf(JsonNode value) {
        return value.isIntegralNumber() ? "integer" : value.getNodeType().name().toLowerCase(Locale.ROOT);
    }
}
