package io.zitipekko.actors.model.id;

import org.jspecify.annotations.Nullable;

/**
 * The id of an entity: 1 to 255 characters, never blank. Each entity type has its own class of ids, so that the
 * compiler finds mixed-up ids.
 *
 * <p>The classes have their own {@code equals} and {@code hashCode}. The JVM makes those of a record at their first use, and
 * they are slow until they are compiled. The first dials of a new node would pay for that.
 */
public interface EntityId {
    int MAX_LENGTH = 255;

    String value();

    /** Whether a text can be an id. The text may come from anywhere. */
    static boolean isPossible(@Nullable String value) {
        return value != null && !value.isBlank() && value.length() <= MAX_LENGTH;
    }

    /** @throws IllegalArgumentException if {@code value} cannot be an id */
    static void check(String value) {
        if (!isPossible(value)) {
            throw new IllegalArgumentException(
                    "id '" + value + "' (expected: 1 to " + MAX_LENGTH + " characters, not blank)");
        }
    }
}
