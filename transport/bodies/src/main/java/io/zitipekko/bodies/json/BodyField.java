package io.zitipekko.bodies.json;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A field of a body. Its annotations are read only when they matter, because each kind costs a command some milliseconds. */
public record BodyField(RecordComponent component) {
    private static final ClassValue<List<BodyField>> OF_RECORDS = new ClassValue<>() {
        @Override
        protected List<BodyField> computeValue(Class<?> type) {
            return Stream.of(type.getRecordComponents()).map(BodyField::new).toList();
        }
    };

    public static List<BodyField> of(Class<?> record) {
        return OF_RECORDS.get(record);
    }

    public String name() {
        return component.getName();
    }

    public boolean isOptional() {
        return component.getType() == Optional.class;
    }

    /** Without an {@code Optional} around it. */
    public Type type() {
        return isOptional()
                ? ((ParameterizedType) component.getGenericType()).getActualTypeArguments()[0]
                : component.getGenericType();
    }

    public boolean isNullable() {
        return component.getAnnotatedType().isAnnotationPresent(Nullable.class);
    }

    public boolean isUnwrapped() {
        return (isOptional() || component.getType().isRecord())
                && component.getAccessor().isAnnotationPresent(JsonUnwrapped.class);
    }

    @Nullable
    Object in(Record body) {
        try {
            return component.getAccessor().invoke(body);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(body.getClass() + " is no body (expected: a public record)", e);
        }
    }
}
