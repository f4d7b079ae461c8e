package io.zitipekko.config.section;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The scheduled backups of a controller.
 *
 * @param enabled empty if the config file does not say. Only {@code server} then makes backups
 * @param encryptTo age public keys
 */
public record BackupSettings(
        Optional<Boolean> enabled, Path directory, Duration every, int keep, List<String> encryptTo) {
    public static final Duration DEFAULT_EVERY = Duration.ofDays(1);
    public static final int DEFAULT_KEEP = 7;
    public static final String FOLDER = "backups";
    public static final BackupSettings OFF =
            new BackupSettings(Optional.of(false), Path.of(FOLDER), DEFAULT_EVERY, DEFAULT_KEEP, List.of());

    public BackupSettings {
        encryptTo = List.copyOf(encryptTo);
    }

    public boolean isOn() {
        return enabled.orElse(false);
    }

    public BackupSettings onByDefault() {
        return new BackupSettings(Optional.of(enabled.orElse(true)), directory, every, keep, encryptTo);
    }
}
