package io.zitipekko.actors.model;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;

/**
 * Finds the values that a change adds to a list or removes from it, so that an index updates only these. Example: a
 * policy names 10,000 identities and loses one; the index then updates one entry.
 */
public final class Difference {
    /** Up to this size, a search through the list is faster than building a set. */
    private static final int FEW = 8;

    private Difference() {}

    /** The {@code values} that {@code others} does not contain. */
    public static List<String> of(List<String> values, List<String> others) {
        if (values.isEmpty() || others.isEmpty()) {
            return values;
        }
        Collection<String> known = others.size() > FEW ? new HashSet<>(others) : others;
        return values.stream().filter(value -> !known.contains(value)).toList();
    }
}
