package io.zitipekko.config.section;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The scheduled backups of a controller.
 *
 * @param encryptTo age public keys
 */
public record BackupSettings(boolean enabled, Path directory, Duration every, int keep, List<String> encryptTo) {
    public static final Duration DEFAULT_EVERY = Duration.ofDays(1);
    public static final int DEFAULT_KEEP = 7;
    public static final String FOLDER = "backups";
    public static final BackupSettings OFF =
            new BackupSettings(false, Path.of(FOLDER), DEFAULT_EVERY, DEFAULT_KEEP, List.of());

    public BackupSettings {
        encryptTo = List.copyOf(encryptTo);
    }

    /**
     * The folder beside the data directory. It is inside if the parent is read-only, or is on another disk, as the root of a
     * container is.
     *
     * @param data absolute
     */
    public static Path usualFolder(Path data) {
        Path parent = data.resolveSibling("");
        Path beside = data.resolveSibling(FOLDER);
        try {
            return Files.notExists(data)
                            || (Files.exists(beside)
                                    ? Files.isWritable(beside)
                                    : Files.isWritable(parent) && isOnOneDisk(parent, data))
                    ? beside
                    : data.resolve(FOLDER);
        } catch (IOException _) {
            // The first backup reports it.
            return beside;
        }
    }

    /** A service's writable folders are mounts of their own, so only the device tells. */
    public static boolean isOnOneDisk(Path one, Path other) throws IOException {
        return one.getFileSystem().supportedFileAttributeViews().contains("unix")
                ? Files.getAttribute(one, "unix:dev").equals(Files.getAttribute(other, "unix:dev"))
                : Files.getFileStore(one).equals(Files.getFileStore(other));
    }
}
