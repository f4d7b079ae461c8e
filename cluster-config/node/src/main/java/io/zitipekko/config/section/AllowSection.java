package io.zitipekko.config.section;

import io.zitipekko.actors.tunneler.allow.AllowList;
import io.zitipekko.config.ConfigException;
import java.util.List;

/** Reads a router's {@code allow}. A slip must not leave the router open, so an unknown key is an error, and an empty one allows nothing. */
public final class AllowSection {
    private AllowSection() {}

    public static AllowList read(Section root) {
        return root.section("allow").map(AllowSection::limits).orElse(AllowList.OPEN);
    }

    private static AllowList limits(Section allow) {
        AllowList limits = AllowList.OPEN;
        for (AllowList.Kind kind : AllowList.Kind.values()) {
            List<String> values = allow.texts(kind.plural());
            try {
                limits = allow.keys().contains(kind.plural()) ? limits.with(kind, values) : limits;
            } catch (IllegalArgumentException e) {
                throw new ConfigException(allow.at(kind.plural()) + ": " + e.getMessage(), e);
            }
        }
        if (!allow.unread().isEmpty()) {
            throw new ConfigException(allow.unread().get(0) + " is unknown (expected: targets, names or routes)");
        }
        return limits;
    }
}
