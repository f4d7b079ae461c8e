package io.zitipekko.bodies.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads a record from a tree, and ignores unknown fields. A field that the sender lacks is empty, zero or false. The reader of requests
 * overrides that. Thread-safe.
 */
public class BodyReader {
    public final <T extends Record> T read(JsonNode body, Class<T> type) {
        return type.cast(record(body, type));
    }

    /** Is told of a field that is absent or null, although it is neither optional nor nullable. */
    protected void missing(String field) {}

    /** Is told of a value of another type than {@code expected}, such as "a string". */
    protected void mistyped(String field, String expected, JsonNode value) {}

    protected Instant time(String field, JsonNode value) {
        try {
            return Instant.parse(value.asText());
        } catch (DateTimeParseException e) {
            if (value.isMissingNode() || value.isNull() || value.asText().isEmpty()) {
                return Instant.EPOCH;
            }
            throw new MalformedResponse(
                    "the controller sent " + value + " for '" + field
                            + "' (expected: a time such as 2027-01-31T12:00:00Z)",
                    e);
        }
    }

    private Object record(JsonNode body, Class<?> type) {
        List<BodyField> fields = BodyField.of(type);
        try {
            return type.getConstructor(fields.stream()
                            .map(field -> field.component().getType())
                            .toArray(Class<?>[]::new))
                    .newInstance(
                            fields.stream().map(field -> field(body, field)).toArray());
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(type + " is no body (expected: a public record)", e);
        }
    }

    private @Nullable Object field(JsonNode body, BodyField field) {
        if (field.isUnwrapped()) {
            Object part = record(body, (Class<?>) field.type());
            return field.isOptional() ? Optional.of(part) : part;
        }
        JsonNode value = body.path(field.name());
        if (value.isMissingNode() || value.isNull()) {
            if (field.isOptional()) {
                return Optional.empty();
            }
            if (field.isNullable()) {
                return null;
            }
            missing(field.name());
        }
        return value(field.name(), field.component().getGenericType(), value);
    }

    private Object value(String field, Type type, JsonNode value) {
        if (type instanceof ParameterizedType generic) {
            Type[] arguments = generic.getActualTypeArguments();
            return container(field, generic.getRawType(), arguments[arguments.length - 1], value);
        } else if (type == JsonNode.class) {
            return value;
        } else if (type == Instant.class) {
            return time(field, value);
        } else if (type == String.class) {
            return checked(field, value, value.isTextual(), "a string").asText("");
        } else if (type == boolean.class || type == Boolean.class) {
            return checked(field, value, value.isBoolean(), "a boolean").booleanValue();
        } else if (type == long.class || type == Long.class) {
            return checked(field, value, value.isIntegralNumber() && value.canConvertToLong(), "an integer")
                    .longValue();
        } else if (type == int.class || type == Integer.class) {
            return checked(field, value, value.isInt(), "an integer").intValue();
        }
        return record(checked(field, value, value.isObject(), "an object"), (Class<?>) type);
    }

    private Object container(String field, Type container, Type element, JsonNode value) {
        if (container == Optional.class) {
            return Optional.of(value(field, element, value));
        }
        if (container == List.class) {
            return checked(field, value, value.isArray(), element == String.class ? "a list of strings" : "a list")
                    .valueStream()
                    .map(each -> value(field, element, each))
                    .toList();
        }
        Map<String, Object> map = new LinkedHashMap<>();
        checked(field, value, value.isObject(), "an object")
                .properties()
                .forEach(each -> map.put(each.getKey(), value(field + "." + each.getKey(), element, each.getValue())));
        return map;
    }

    private JsonNode checked(String field, JsonNode value, boolean fits, String expected) {
        if (!fits) {
            mistyped(field, expected, value);
        }
        return value;
    }
}
