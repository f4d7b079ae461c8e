package io.zitipekko.config;

import io.zitipekko.config.section.Section;
import java.nio.file.Path;
import java.util.Optional;

/** Common parts of controller and router files. */
final class ConfigFiles {
    private static final int VERSION = 3;

    private ConfigFiles() {}

    /** One line for all of OpenZiti's keys that configure a missing feature. They are no mistakes. */
    static Optional<String> ofOpenZiti(Section root, Path file) {
        return Optional.of(root.withoutEffect())
                .filter(known -> !known.isEmpty())
                .map(known -> file + ": these keys have no effect here: " + String.join(", ", known));
    }

    static void requireVersion(Section root, Path file) {
        int v = root.integer("v", 0, Integer.MAX_VALUE)
                .orElseThrow(() -> new ConfigException(file + ": v is missing (expected: v: " + VERSION + ")"));
        if (v != VERSION) {
            throw root.error("v", ": " + v + " (expected: " + VERSION + ")");
        }
    }
}
