package io.zitipekko.api.management.network;

import org.jspecify.annotations.Nullable;

/**
 * A value's place in a file.
 *
 * @param step its key, or its position in a list
 * @param label the step for people; empty for a position
 */
record Place(@Nullable Place parent, String step, String label) {
    static final Place FILE = new Place(null, "", "");

    Place key(String key) {
        return new Place(this, key, key);
    }

    Place item(int position) {
        return item(position, "");
    }

    Place item(int position, String name) {
        return new Place(this, Integer.toString(position), name);
    }

    /** As a JSON pointer (RFC 6901), by which a client finds the line. */
    String pointer() {
        return parent == null
                ? ""
                : parent.pointer() + "/" + step.replace("~", "~0").replace("/", "~1");
    }

    /** For example {@code identities.alice.isAdmin}. */
    String name() {
        String above = parent == null ? "" : parent.name();
        return above.isEmpty() || label.isEmpty() ? above + label : above + "." + label;
    }
}
