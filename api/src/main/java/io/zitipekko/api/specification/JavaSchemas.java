package io.zitipekko.api.specification;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The schemas of the records that routes read or write as they are, and of the enums whose constants they write as words. */
record JavaSchemas(Schemas schemas) {

    private static final Map<Class<?>, String> PLAIN = Map.of(
            String.class, "string",
            Instant.class, "time",
            Object.class, "any",
            int.class, "int",
            long.class, "int",
            Long.class, "int",
            boolean.class, "bool",
            Boolean.class, "bool");

    /** @param name the binary name of a class, below {@code io.zitipekko} */
    ObjectNode of(String name, boolean inline) {
        try {
            Class<?> type = Class.forName("io.zitipekko." + name);
            return inline ? content(type) : of(type);
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException("a description names the missing class " + name, e);
        }
    }

    private ObjectNode of(Type type) {
        if (type instanceof ParameterizedType generic) {
            Type[] arguments = generic.getActualTypeArguments();
            ObjectNode inner = of(arguments[arguments.length - 1]);
            return Collection.class.isAssignableFrom((Class<?>) generic.getRawType())
                    ? Schemas.listOf(inner)
                    : Schemas.mapOf(inner);
        }
        Class<?> raw = (Class<?>) type;
        String plain = PLAIN.get(raw);
        return plain != null
                ? schemas.of(plain)
                : schemas.named(raw.getName().replaceAll(".*\\.(\\w+Routes)?|\\$", ""), () -> content(raw));
    }

    private ObjectNode content(Class<?> type) {
        if (type.isEnum()) {
            return Schemas.words(Stream.of(type.getEnumConstants())
                    .map(constant ->
                            ((Enum<?>) constant).name().toLowerCase(Locale.ROOT).replace('_', '-'))
                    .toList());
        }
        if (!type.isRecord()) {
            throw new IllegalArgumentException(type + " has no schema (expected: a record or an enum)");
        }
        ObjectNode object = Schemas.typed("object");
        for (RecordComponent field : type.getRecordComponents()) {
            boolean nullable = field.getAnnotatedType().isAnnotationPresent(Nullable.class);
            ObjectNode schema = of(field.getGenericType());
            Schemas.put(object, field.getName(), nullable ? Schemas.nullable(schema) : schema, !nullable);
        }
        return object;
    }
}
