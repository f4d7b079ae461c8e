package io.zitipekko.node.controller;

import io.zitipekko.actors.controller.raft.folder.StoreFolder;
import io.zitipekko.config.ConfigPaths;
import io.zitipekko.config.MinimalConfigs;
import io.zitipekko.node.NodeException;
import io.zitipekko.transport.identity.pem.WholeFile;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** Unpacks the archive of a {@link NetworkBackup}. It creates only folders and regular files, for their owner alone. Blocks. */
public final class NetworkRestore {
    private static final int MAX_ENTRIES = 100_000;

    private NetworkRestore() {}

    /** Whether a backup of this name is an archive, and not a folder. */
    public static boolean isArchive(Path backup) {
        return backup.toString().toLowerCase(Locale.ROOT).endsWith(".zip") && !Files.isDirectory(backup);
    }

    /**
     * Restores into a new or empty folder, and points the config files at it. A failure leaves the folder empty.
     *
     * @return the controller's config file
     */
    public static Path restore(Path archive, Path folder) {
        Path target = folder.toAbsolutePath().normalize();
        MinimalConfigs.requireUsable(target);
        try {
            // The root of a new file system has this folder.
            if (Files.exists(target) && list(target).stream().anyMatch(path -> !path.endsWith("lost+found"))) {
                throw new NodeException(target
                        + " is not empty, and a restore overwrites nothing: move it away, or choose another folder");
            }
            Files.createDirectories(target.resolveSibling(""));
            Files.createDirectories(target, mode("rwx------"));
            Path work = Files.createTempDirectory(target, ".restore");
            try {
                unpack(archive, work);
                for (String name : List.of(NetworkBackup.CONTROLLER_FILE, NetworkBackup.ROUTER_FILE)) {
                    point(work.resolve(name), target);
                }
                // No controller can start before its config file is there.
                for (Path part : list(work).stream()
                        .sorted(Comparator.comparing(path -> path.endsWith(NetworkBackup.CONTROLLER_FILE)))
                        .toList()) {
                    WholeFile.move(part, target.resolve(part.getFileName()));
                }
            } finally {
                StoreCopy.delete(work);
            }
            return target.resolve(NetworkBackup.CONTROLLER_FILE);
        } catch (IOException e) {
            throw new NodeException("cannot restore " + archive + " to " + target + ": " + Explanation.of(e), e);
        }
    }

    /** Calls {@code work} with the data directory in an archive. Any other backup is passed on as it is. */
    public static <T> T withData(Path backup, Function<Path, T> work) {
        if (!isArchive(backup)) {
            return work.apply(backup);
        }
        try {
            Path folder = Files.createTempDirectory("ziti-pekko-backup");
            try {
                unpack(backup, folder);
                return work.apply(list(folder).stream()
                        .filter(StoreFolder::holdsLog)
                        .findFirst()
                        .orElse(folder));
            } finally {
                StoreCopy.delete(folder);
            }
        } catch (IOException e) {
            throw new NodeException("cannot read " + backup + ": " + Explanation.of(e), e);
        }
    }

    private static void point(Path config, Path target) throws IOException {
        if (Files.exists(config)) {
            WholeFile.replace(config, ConfigPaths.moved(config, path -> Optional.of(path)
                    .filter(relative -> !relative.isAbsolute()
                            && Files.isDirectory(config.resolveSibling(relative).resolveSibling("")))
                    .map(relative -> target.resolve(relative).toString())));
        }
    }

    private static void unpack(Path archive, Path folder) throws IOException {
        try (ZipFile zip = new ZipFile(archive.toFile())) {
            if (zip.getEntry(NetworkBackup.CONTROLLER_FILE) == null || zip.size() > MAX_ENTRIES) {
                throw new ZipException("it has no " + NetworkBackup.CONTROLLER_FILE + ", or too many files");
            }
            long room = Files.getFileStore(folder).getUsableSpace();
            for (ZipEntry entry : zip.stream().toList()) {
                Path path = inside(folder, entry.getName());
                room -= entry.getSize();
                if (room < 0 || entry.getSize() < 0) {
                    throw new IOException("the disk has too little free space for it");
                }
                Files.createDirectories(entry.isDirectory() ? path : path.resolveSibling(""), mode("rwx------"));
                if (!entry.isDirectory()) {
                    try (InputStream content = zip.getInputStream(entry)) {
                        copy(content, entry, path);
                    }
                }
            }
        } catch (ZipException e) {
            throw new NodeException(
                    archive + " is not an intact archive from 'controller backup': " + Explanation.of(e), e);
        }
    }

    /** Refuses what would leave the folder on any system. */
    private static Path inside(Path folder, String name) throws ZipException {
        if (name.chars().anyMatch(c -> c < ' ' || c == '\\')
                || List.of(name.split("/")).contains("..")
                || !folder.resolve(name).startsWith(folder)) {
            throw new ZipException("'" + PlainText.of(name) + "' leads outside the target folder");
        }
        return folder.resolve(name);
    }

    /** {@link ZipFile} checks neither sizes nor checksums. */
    private static void copy(InputStream content, ZipEntry entry, Path file) throws IOException {
        CRC32 checksum = new CRC32();
        byte[] buffer = new byte[1 << 16];
        long left = entry.getSize();
        try (FileChannel out = FileChannel.open(
                file, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), mode("rw-------"))) {
            for (int read = content.read(buffer); read >= 0 && left >= 0; read = content.read(buffer)) {
                left -= read;
                checksum.update(buffer, 0, read);
                ByteBuffer part = ByteBuffer.wrap(buffer, 0, read);
                while (part.hasRemaining()) {
                    out.write(part);
                }
            }
            out.force(true);
        }
        if (left != 0 || checksum.getValue() != entry.getCrc()) {
            throw new ZipException("'" + PlainText.of(entry.getName()) + "' is corrupt");
        }
        // The controller reads from a file's time when its signing key changed.
        Files.setLastModifiedTime(file, entry.getLastModifiedTime());
    }

    private static FileAttribute<?>[] mode(String permissions) {
        return FileSystems.getDefault().supportedFileAttributeViews().contains("posix")
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
                }
                : new FileAttribute<?>[0];
    }

    private static List<Path> list(Path folder) throws IOException {
        try (Stream<Path> content = Files.list(folder)) {
            return content.toList();
        }
    }
}
