package io.zitipekko.config.section;

import io.zitipekko.actors.tunneler.allow.AllowList;
import io.zitipekko.config.ConfigException;
import java.util.List;

/** Reads a router's {@code allow}. A slip must not leave the router open, so each unknown key is an error. */
public final class AllowSection {
    private AllowSection() {}

    public static AllowList read(Section root) {
        if (root.keys().contains("allow") && !root.has("allow")) {
            throw root.error("allow", " is empty, so it would limit nothing: indent its keys, or remove it");
        }
        return root.section("allow").map(AllowSection::limits).orElse(AllowList.OPEN);
    }

    private static AllowList limits(Section allow) {
        AllowList limits = AllowList.OPEN;
        for (AllowList.Kind kind : AllowList.Kind.values()) {
            List<String> values = allow.texts(kind.plural());
            try {
                limits = allow.keys().contains(kind.plural()) ? limits.with(kind, values) : limits;
            } catch (IllegalArgumentException e) {
                throw allow.error(kind.plural(), ": " + e.getMessage(), e);
            }
        }
        if (!allow.unread().isEmpty()) {
            String key = allow.unread().getFirst();
            throw ConfigException.about(
                    key, key + " is unknown (expected: targets, names, routes, lowPorts or localTargets)");
        }
        return limits;
    }
}
