package io.zitipekko.bodies.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the records of bodies, without an {@code ObjectMapper}, whose start would make a command much slower.
 *
 * <p>An {@code Optional} field is left out if it is empty, and a {@code @Nullable} one is written as null. The fields of a record with
 * {@link JsonUnwrapped} stand in the outer object.
 */
public final class Bodies {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final BodyReader RESPONSES = new BodyReader();

    private Bodies() {}

    /** Reads a response of any release. */
    public static <T extends Record> T read(JsonNode response, Class<T> type) {
        return RESPONSES.read(response, type);
    }

    /** Reads each element of a list. A missing node has none. */
    public static <T extends Record> List<T> readAll(JsonNode list, Class<T> type) {
        return list.valueStream().map(each -> read(each, type)).toList();
    }

    public static ObjectNode json(Record body) {
        ObjectNode out = NODES.objectNode();
        for (BodyField field : BodyField.of(body.getClass())) {
            Object given = field.in(body);
            Object value = given instanceof Optional<?> optional ? optional.orElse(null) : given;
            if (value instanceof Record part && field.isUnwrapped()) {
                out.setAll(json(part));
            } else if (value != null || !field.isOptional()) {
                out.set(field.name(), tree(value));
            }
        }
        return out;
    }

    public static ArrayNode json(Collection<?> values) {
        ArrayNode out = NODES.arrayNode();
        values.forEach(value -> out.add(tree(value)));
        return out;
    }

    /** A body, or any value that a body may have. */
    public static JsonNode tree(@Nullable Object value) {
        if (value == null) {
            return NODES.nullNode();
        } else if (value instanceof JsonNode tree) {
            return tree;
        } else if (value instanceof String text) {
            return NODES.textNode(text);
        } else if (value instanceof Boolean flag) {
            return NODES.booleanNode(flag);
        } else if (value instanceof Integer number) {
            return NODES.numberNode(number);
        } else if (value instanceof Long number) {
            return NODES.numberNode(number);
        } else if (value instanceof Double number) {
            return NODES.numberNode(number);
        } else if (value instanceof Instant time) {
            return NODES.textNode(DateText.of(time));
        } else if (value instanceof Collection<?> list) {
            return json(list);
        } else if (value instanceof Map<?, ?> map) {
            ObjectNode out = NODES.objectNode();
            map.forEach((key, each) -> out.set((String) key, tree(each)));
            return out;
        }
        return json((Record) value);
    }
}
