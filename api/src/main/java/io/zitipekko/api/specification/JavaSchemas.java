package io.zitipekko.api.specification;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.model.entity.Fleet;
import io.zitipekko.api.entity.Words;
import io.zitipekko.api.http.Json;
import io.zitipekko.bodies.EntityFields;
import io.zitipekko.bodies.json.BodyField;
import io.zitipekko.bodies.schema.Doc;
import io.zitipekko.bodies.schema.OneOf;
import io.zitipekko.bodies.schema.Range;
import io.zitipekko.bodies.schema.SchemaRef;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The schemas of the records that routes read or write, and of the enums whose constants they write as words. */
record JavaSchemas(Schemas schemas) {
    private static final String BODIES = EntityFields.class.getPackageName() + ".";
    private static final ObjectNode TIME = Schemas.typed("string").put("format", "date-time");
    private static final ObjectNode INTEGER = Schemas.typed("integer").put("format", "int64");
    private static final Map<Class<?>, ObjectNode> PLAIN = Map.ofEntries(
            Map.entry(String.class, Schemas.typed("string")),
            Map.entry(Instant.class, TIME),
            Map.entry(Object.class, Json.object()),
            Map.entry(JsonNode.class, Json.object()),
            Map.entry(int.class, INTEGER),
            Map.entry(Integer.class, INTEGER),
            Map.entry(long.class, INTEGER),
            Map.entry(Long.class, INTEGER),
            Map.entry(double.class, Schemas.typed("number")),
            Map.entry(Double.class, Schemas.typed("number")),
            Map.entry(boolean.class, Schemas.typed("boolean")),
            Map.entry(Boolean.class, Schemas.typed("boolean")));

    /** The record of the module of bodies whose schema has this name: {@code GrantBody.Create} for {@code GrantCreate}. */
    static Optional<Class<?>> body(String name) {
        return IntStream.rangeClosed(1, name.length())
                .filter(end -> end == name.length() || Character.isUpperCase(name.charAt(end)))
                .mapToObj(end ->
                        BODIES + name.substring(0, end) + "%s" + (end < name.length() ? "$" + name.substring(end) : ""))
                .flatMap(pattern -> Stream.of(pattern.formatted("Body"), pattern.formatted("")))
                .flatMap(candidate -> find(candidate).stream())
                .findFirst();
    }

    /** @param name the binary name of a class, below {@code io.zitipekko} */
    static Class<?> named(String name) {
        return find("io.zitipekko." + name)
                .orElseThrow(() -> new IllegalArgumentException("a description names the missing class " + name));
    }

    static Optional<Class<?>> find(String name) {
        return Optional.ofNullable(Class.forName(JavaSchemas.class.getModule(), name));
    }

    ObjectNode of(Class<?> type, boolean inline) {
        return inline ? content(type) : of(type);
    }

    private ObjectNode of(Type type) {
        if (type instanceof ParameterizedType generic) {
            Type[] arguments = generic.getActualTypeArguments();
            ObjectNode inner = of(arguments[arguments.length - 1]);
            Class<?> raw = (Class<?>) generic.getRawType();
            return raw == Optional.class
                    ? inner
                    : Collection.class.isAssignableFrom(raw) ? Schemas.listOf(inner) : Schemas.mapOf(inner);
        }
        Class<?> raw = (Class<?>) type;
        ObjectNode plain = PLAIN.get(raw);
        return plain != null ? plain.deepCopy() : schemas.named(name(raw), () -> content(raw));
    }

    private static String name(Class<?> type) {
        String name = type.getName().startsWith(BODIES) ? type.getName().replaceFirst("Body\\b", "") : type.getName();
        return name.replaceAll(".*\\.(\\w+Routes)?|\\$", "");
    }

    private ObjectNode content(Class<?> type) {
        if (type.isEnum()) {
            return Schemas.words(Stream.of(type.getEnumConstants())
                    .map(constant -> Words.dashed((Enum<?>) constant))
                    .toList());
        }
        if (!type.isRecord()) {
            throw new IllegalArgumentException(type + " has no schema (expected: a record or an enum)");
        }
        ObjectNode object = Schemas.typed("object");
        for (BodyField field : BodyField.of(type)) {
            RecordComponent component = field.component();
            if (field.isUnwrapped()) {
                ObjectNode part = content((Class<?>) field.type());
                Schemas.putAll(object, field.isOptional() ? part.without("required") : part);
                continue;
            }
            ObjectNode plain = of(component);
            // A schema without a type admits null by itself.
            ObjectNode schema = field.isNullable() && !plain.isEmpty() ? Schemas.nullable(plain) : plain;
            Doc doc = component.getAnnotation(Doc.class);
            boolean required = isReadByJackson(type) ? !field.isNullable() : !field.isOptional();
            Schemas.put(object, field.name(), Schemas.described(schema, doc == null ? "" : doc.value()), required);
        }
        return object;
    }

    private ObjectNode of(RecordComponent field) {
        SchemaRef reference = field.getAnnotation(SchemaRef.class);
        OneOf words = field.getAnnotation(OneOf.class);
        Range range = field.getAnnotation(Range.class);
        if (reference != null) {
            return switch (reference.value()) {
                case "object" -> Schemas.typed("object").put("additionalProperties", true);
                case "time" -> TIME.deepCopy();
                default -> schemas.of(reference.value());
            };
        }
        if (words != null) {
            return Schemas.words(List.of(words.value()));
        }
        ObjectNode schema = of(field.getGenericType());
        return range == null ? schema : schema.put("minimum", range.min());
    }

    /** Such a request may leave out each nullable field. */
    private static boolean isReadByJackson(Class<?> type) {
        return type == Fleet.Rollout.class || type.getName().matches(".*Routes\\$\\w*Body");
    }
}
