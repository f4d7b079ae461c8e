package io.zitipekko.config;

import io.zitipekko.config.section.Section;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Reads the section {@code log} of a controller's or router's config file. */
public final class LogConfig {
    private LogConfig() {}

    /**
     * Reads the format ahead of the other keys, so that their warnings and errors are already in that format. Empty if
     * the file names none or is invalid: the node reads it next, and reports the error.
     */
    public static Optional<LogFormat> format(Path file) {
        if (!Files.isRegularFile(file)) {
            // A pipe can be read only once.
            return Optional.empty();
        }
        try {
            return YamlFile.peek(file, LogConfig::format);
        } catch (ConfigException reportedLater) {
            return Optional.empty();
        }
    }

    /** @throws ConfigException for an unknown format */
    static void check(Section root) {
        var _ = format(root);
    }

    private static Optional<LogFormat> format(Section root) {
        return root.section("log")
                .flatMap(log -> log.text("format")
                        .filter(name -> !name.isBlank())
                        .map(name -> LogFormat.named(name)
                                .orElseThrow(() -> log.wrong("format", name, LogFormat.EXPECTED))));
    }
}
