package io.zitipekko.actors.model.entity;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Brings the collections of entities into one form: unmodifiable, empty instead of null, and sorted if the order has no
 * meaning.
 */
final class Immutable {
    private static final Pattern SEPARATORS = Pattern.compile("[\\s:.-]");

    private Immutable() {}

    static Set<String> sorted(@Nullable Collection<String> values) {
        return values == null || values.isEmpty() ? Set.of() : Collections.unmodifiableSet(new TreeSet<>(values));
    }

    /** A set of role attributes, sorted. */
    static Set<String> attributes(@Nullable Collection<String> values) {
        return values == null || values.isEmpty() ? Set.of() : Collections.unmodifiableSet(inOneSpelling(values));
    }

    /** Role expressions, sorted and without duplicates. */
    static List<String> roles(@Nullable Collection<String> values) {
        return values == null || values.isEmpty() ? List.of() : List.copyOf(inOneSpelling(values));
    }

    private static Set<String> inOneSpelling(Collection<String> roles) {
        Set<String> sorted = new TreeSet<>();
        roles.forEach(role -> sorted.add(RoleExpression.spelled(role)));
        return sorted;
    }

    static <T> List<T> list(@Nullable Collection<T> values) {
        return values == null ? List.of() : List.copyOf(values);
    }

    /** Converts to lower case. */
    static List<String> lowerCase(List<String> values) {
        return values.stream()
                .map(value -> value.toLowerCase(Locale.ROOT))
                .distinct()
                .toList();
    }

    /**
     * Converts to lower case and removes the separators that people write. The rules of the entity type check whether
     * the result is hexadecimal.
     */
    static List<String> hexadecimal(@Nullable Collection<String> values) {
        return list(values).stream()
                .map(value -> SEPARATORS.matcher(value).replaceAll("").toLowerCase(Locale.ROOT))
                .distinct()
                .toList();
    }

    /** Keeps the order of {@code values}. Accepts null values, because an operator's data may contain them. */
    static <K, V> Map<K, V> map(@Nullable Map<K, V> values) {
        return values == null || values.isEmpty() ? Map.of() : Collections.unmodifiableMap(new LinkedHashMap<>(values));
    }

    static Map<String, Map<String, String>> nested(@Nullable Map<String, Map<String, String>> values) {
        if (values == null || values.isEmpty()) {
            return Map.of();
        }
        Map<String, Map<String, String>> copy = new LinkedHashMap<>();
        values.forEach((key, value) -> {
            if (!value.isEmpty()) {
                copy.put(key, map(value));
            }
        });
        return Collections.unmodifiableMap(copy);
    }
}
