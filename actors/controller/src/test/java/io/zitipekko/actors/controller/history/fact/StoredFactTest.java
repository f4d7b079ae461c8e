package io.zitipekko.actors.controller.history.fact;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Histories keep these names for years. A new field needs a default for the records that lack it. */
final class StoredFactTest {
    @Test
    void factsKeepTheirNamesAndFields() throws IOException {
        Set<String> shapes = new TreeSet<>();
        Stream.of(Fact.class.getPermittedSubclasses()).forEach(type -> describe(type, shapes));

        try (InputStream pinned = Objects.requireNonNull(getClass().getResourceAsStream("/history-facts.txt"))) {
            assertThat(shapes)
                    .containsExactlyElementsOf(
                            new String(pinned.readAllBytes(), UTF_8).lines().toList());
        }
    }

    private static void describe(Type type, Set<String> shapes) {
        if (type instanceof ParameterizedType list) {
            describe(list.getActualTypeArguments()[0], shapes);
        } else if (type instanceof Class<?> constants && constants.isEnum()) {
            shapes.add(constants.getSimpleName() + " " + Arrays.toString(constants.getEnumConstants()));
        } else if (type instanceof Class<?> record && record.isRecord()) {
            shapes.add(record.getSimpleName() + " "
                    + Stream.of(record.getRecordComponents())
                            .map(RecordComponent::getName)
                            .toList());
            Stream.of(record.getRecordComponents()).forEach(field -> describe(field.getGenericType(), shapes));
        }
    }
}
