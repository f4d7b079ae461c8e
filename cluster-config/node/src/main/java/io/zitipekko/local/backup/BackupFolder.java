package io.zitipekko.local.backup;

import io.zitipekko.config.ControllerConfig;
import io.zitipekko.config.section.BackupSettings;
import io.zitipekko.local.ServerHome;
import io.zitipekko.node.controller.NetworkBackup;
import io.zitipekko.node.controller.StoreCopy;
import io.zitipekko.transport.identity.pem.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The archives that one controller has made on its schedule. Each has its time in its name, and gets that name only once it has opened. Blocks. */
final class BackupFolder {
    /** The history stops at 128 MiB, and the controller at 16. */
    private static final long LEAVE_FREE = 256L << 20;

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final Path controllerFile;
    private final Path data;
    private final BackupSettings settings;
    private final String prefix;
    private final Pattern names;

    BackupFolder(Path controllerFile, ControllerConfig config) {
        this.controllerFile = controllerFile;
        this.data = config.dataDir().toAbsolutePath().normalize();
        this.settings = config.backups();
        this.prefix = config.settings().nodeId().replaceAll("[^\\w.-]", "_") + "-";
        this.names = Pattern.compile(Pattern.quote(prefix) + "(\\d{8}T\\d{6}Z)\\.zip(\\.age)?");
    }

    /** Leaves out what a clock has dated ahead, so that it neither counts as recent nor pushes out the others. */
    NavigableMap<Instant, Path> archives(Instant now) throws IOException {
        NavigableMap<Instant, Path> all = new TreeMap<>();
        for (Path file : list(settings.directory())) {
            Matcher name = names.matcher(String.valueOf(file.getFileName()));
            if (name.matches()) {
                all.put(TIME.parse(name.group(1), Instant::from), file);
            }
        }
        return all.headMap(now, true);
    }

    /** Makes an archive, checks it, and only then deletes the oldest ones. */
    Path add(Instant now) throws IOException {
        Path own = settings.directory().resolve("." + prefix + "unchecked");
        try {
            // A controller that was killed has left them behind.
            StoreCopy.delete(own);
            for (Path left : list(data.resolve(BackupSettings.FOLDER))) {
                if (String.valueOf(left.getFileName()).startsWith(NetworkBackup.WORK) && isAbandoned(left)) {
                    StoreCopy.delete(left);
                }
            }
            Files.createDirectories(
                    own, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            requireRoom();
            Path archive = settings.directory()
                    .resolve(prefix + TIME.format(now) + (settings.encryptTo().isEmpty() ? ".zip" : ".zip.age"));
            NetworkBackup backup = ServerHome.backupOf(controllerFile);
            if (settings.directory().equals(BackupSettings.usualFolder(data))) {
                backup.keepNeededKeys();
            }
            backup.writeTo(own.resolve(archive.getFileName()), settings.encryptTo());
            WholeFile.move(own.resolve(archive.getFileName()), archive);
            for (Path old : archives(now).descendingMap().values().stream()
                    .skip(settings.keep())
                    .toList()) {
                Files.delete(old);
            }
            return archive;
        } finally {
            StoreCopy.delete(own);
        }
    }

    /** A younger one may be that of a backup by hand. */
    private static boolean isAbandoned(Path work) throws IOException {
        return Files.getLastModifiedTime(work)
                .toInstant()
                .plus(ScheduledBackups.BACKUP_TIMEOUT)
                .isBefore(Instant.now());
    }

    /** A folder that should be a mount, and is none, is on that disk too. */
    boolean isOnDiskOfData() throws IOException {
        Path existing = settings.directory();
        while (Files.notExists(existing)) {
            existing = existing.resolve("..").normalize();
        }
        return BackupSettings.isOnOneDisk(existing, data);
    }

    /** The archive, and its unpacked copy. Both may be on one disk. */
    private void requireRoom() throws IOException {
        long size;
        try (Stream<Path> files = Files.walk(data)) {
            size = files.filter(file -> !file.startsWith(data.resolve(BackupSettings.FOLDER)))
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        }
        long needed = 2 * size + LEAVE_FREE;
        for (Path folder : List.of(data, settings.directory())) {
            if (Files.getFileStore(folder).getUsableSpace() < needed) {
                throw new IOException("it needs " + (needed >> 20) + " MiB free at " + folder
                        + ": free up space, or lower backup.keep");
            }
        }
    }

    private static List<Path> list(Path folder) throws IOException {
        if (Files.notExists(folder)) {
            return List.of();
        }
        try (Stream<Path> content = Files.list(folder)) {
            return content.toList();
        }
    }
}
