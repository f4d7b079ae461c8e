package io.zitipekko.config.section;

import io.zitipekko.config.ConfigException;
import io.zitipekko.transport.text.DayDuration;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The section {@code backup} of a controller. */
public final class BackupSection {
    private static final Duration MIN_DURATION = Duration.ofMinutes(1);
    private static final Duration MAX_DURATION = Duration.ofDays(30);

    private BackupSection() {}

    public static BackupSettings read(Section root, Path dataDir) {
        Optional<Section> section = root.section("backup");
        Path data = dataDir.toAbsolutePath().normalize();
        Path usual = BackupSettings.usualFolder(data);
        Optional<Path> named = section.flatMap(backup -> directory(backup, data));
        List<String> keys = section.map(backup -> backup.texts("encryptTo")).orElse(List.of()).stream()
                .map(String::strip)
                .toList();
        // The error does not quote the value, which may be the private key.
        if (!keys.stream().allMatch(key -> key.matches("age1[a-z0-9]{58}"))) {
            throw ConfigException.about(
                    "backup.encryptTo",
                    "backup.encryptTo needs age public keys, which begin with age1: 'age-keygen -y FILE' prints one");
        }
        boolean enabled = section.flatMap(backup -> backup.bool("enabled")).orElse(true);
        Duration every = section.flatMap(
                        backup -> backup.parsed("every", "a duration from 1m to 30d, such as 6h", BackupSection::every))
                .orElse(BackupSettings.DEFAULT_EVERY);
        int keep = section.flatMap(backup -> backup.integer("keep", 1, 1000)).orElse(BackupSettings.DEFAULT_KEEP);
        // Elsewhere an unknown key is only a warning. Here it could leave the keys unencrypted.
        section.flatMap(backup -> backup.unread().stream().findFirst()).ifPresent(key -> {
            throw ConfigException.about(
                    key, key + " is unknown (expected: enabled, directory, every, keep or encryptTo)");
        });
        return new BackupSettings(enabled, named.orElse(usual), every, keep, keys);
    }

    private static Optional<Path> directory(Section backup, Path data) {
        // A command beside the controller may lack its variables.
        if (backup.path("directory").filter(String::isBlank).isPresent()) {
            return Optional.empty();
        }
        return backup.parsed("directory", "a path outside the data directory", text -> outside(data, text));
    }

    /** A relative path begins beside the data directory, as the default does. */
    private static Path outside(Path data, String text) {
        Path directory = data.resolveSibling(text).normalize();
        if (directory.startsWith(data)) {
            throw new IllegalArgumentException("inside the data directory");
        }
        return directory;
    }

    private static Duration every(String text) {
        Duration every = DayDuration.parse(text);
        if (every.compareTo(MIN_DURATION) < 0 || every.compareTo(MAX_DURATION) > 0) {
            throw new IllegalArgumentException("out of range");
        }
        return every;
    }
}
