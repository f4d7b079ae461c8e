package io.zitipekko.config;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The text of a config file, as a node has started with it.
 *
 * @param refusal why this is not what the file says now
 */
public record ConfigText(Path file, String text, Optional<String> refusal) {
    /** @throws ConfigException if the file cannot be read */
    public static ConfigText of(Path file) {
        return new ConfigText(file, YamlFile.text(file), Optional.empty());
    }

    /**
     * The text for a restart: what the file says now, or this text again if the file has a mistake.
     *
     * @param check throws a {@link ConfigException} for a mistake
     */
    public ConfigText reread(Consumer<ConfigText> check) {
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            // A pipe can be read only once.
            return this;
        }
        try {
            ConfigText now = of(file);
            check.accept(now);
            return now;
        } catch (ConfigException e) {
            return new ConfigText(
                    file,
                    text,
                    Optional.of("the node has restarted with its former settings, because of this mistake: "
                            + e.getMessage()));
        }
    }

    @Override
    public String toString() {
        return file.toString();
    }
}
