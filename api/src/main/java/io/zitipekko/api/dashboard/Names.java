package io.zitipekko.api.dashboard;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The first few of {@code total} texts. */
public record Names(List<String> first, int total) {
    /** For a cell of a table. */
    public static final int FEW = 3;

    /** For the page of one entity. */
    static final int MANY = 50;

    public static Names of(Stream<String> names, int most) {
        List<String> all = names.distinct().toList();
        return new Names(all.stream().limit(most).toList(), all.size());
    }

    static Stream<String> roles(Set<String> attributes) {
        return attributes.stream().sorted().map(attribute -> "#" + attribute);
    }
}
