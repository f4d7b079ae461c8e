package io.zitipekko.config;

import io.zitipekko.config.section.Section;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Common parts of controller and router files. */
final class ConfigFiles {
    private static final int VERSION = 3;

    private ConfigFiles() {}

    /**
     * Warnings for keys without effect: one for each unknown key, and one for all OpenZiti keys that configure a
     * missing feature.
     */
    static List<String> withoutEffect(Section root, Path file) {
        List<String> warnings = new ArrayList<>();
        root.warnings().forEach(warning -> warnings.add(file + ": " + warning));
        List<String> known = root.withoutEffect();
        if (!known.isEmpty()) {
            warnings.add(file + ": these keys have no effect here: " + String.join(", ", known));
        }
        return warnings;
    }

    static void requireVersion(Section root, Path file) {
        int v = root.integer("v", 0, Integer.MAX_VALUE)
                .orElseThrow(() -> new ConfigException(file + ": v is missing (expected: v: " + VERSION + ")"));
        if (v != VERSION) {
            throw new ConfigException(file + ": v: " + v + " (expected: " + VERSION + ")");
        }
    }
}
