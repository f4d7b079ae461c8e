package io.zitipekko.node.controller;

import io.zitipekko.actors.controller.raft.folder.LogTail;
import io.zitipekko.actors.controller.raft.folder.NetworkMarker;
import io.zitipekko.actors.controller.raft.folder.StoreFolder;
import io.zitipekko.node.NodeException;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Copies a controller's data directory while the controller runs. At any moment the folder is in a state from which a
 * controller can start, as after a power cut. Only log and snapshots must match, and the log is copied in pieces. So a copy
 * is repeated if a snapshot was written meanwhile, or the copied log has a gap.
 */
public final class StoreCopy {
    private static final int ATTEMPTS = 10;
    /** Other processes need the lock. The circuits are those of the moment: after a restore, idle ones would end. */
    private static final Set<String> NOT_COPIED = Set.of("lock", "circuits.json");

    private StoreCopy() {}

    /**
     * Copies the folder. Blocks.
     *
     * @param target must not exist
     * @throws NodeException when there is nothing to copy or the target is not writable
     */
    public static void copy(Path data, Path target) {
        DataFolder.requireData(data);
        if (!StoreFolder.holdsLog(data)) {
            throw new NodeException("there is no network in the data directory " + data.toAbsolutePath()
                    + ", so there is nothing to copy: keep your earlier backups");
        }
        if (Files.exists(target)) {
            throw new NodeException(target + " already exists: choose another folder");
        }
        if (target.toAbsolutePath().normalize().startsWith(data.toAbsolutePath().normalize())) {
            throw new NodeException(target + " is inside the data directory " + data + ": choose another folder");
        }
        try {
            for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
                if (isWhole(data, target)) {
                    NetworkMarker.markBackup(target);
                    return;
                }
                delete(target);
            }
        } catch (IOException e) {
            try {
                // A part of a copy is of no use, and takes room on a disk that may be full.
                delete(target);
            } catch (IOException left) {
                e.addSuppressed(left);
            }
            throw new NodeException("the data directory cannot be copied to " + target + ": " + Explanation.of(e), e);
        }
        throw new NodeException("the controller writes faster than its folder can be copied: copy to a faster disk, or"
                + " at a quieter time. If the controller is stopped, its Raft log is corrupt");
    }

    private static boolean isWhole(Path data, Path target) throws IOException {
        try {
            return copies(data, target);
        } catch (NoSuchFileException gone) {
            // The log deletes and renames files at any time.
            return false;
        }
    }

    private static boolean copies(Path data, Path target) throws IOException {
        Set<Path> snapshots = files(data, StoreCopy::isSnapshot);
        Files.createDirectories(target);
        if (Files.getFileStore(target).supportsFileAttributeView(PosixFileAttributeView.class)) {
            // The copy must not be open to others than the data.
            Files.setPosixFilePermissions(target, Files.getPosixFilePermissions(data));
        }
        // Create empty folders, too. The log expects its snapshot folder even before there is a snapshot.
        for (Path folder : paths(data, Files::isDirectory)) {
            Files.createDirectories(target.resolve(folder));
        }
        for (Path file :
                files(data, file -> !NOT_COPIED.contains(file.getFileName().toString()))) {
            Files.copy(data.resolve(file), target.resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
        }
        return snapshots.equals(files(data, StoreCopy::isSnapshot)) && hasWholeLog(target);
    }

    private static boolean hasWholeLog(Path copy) throws IOException {
        for (Path folder : paths(copy, Files::isDirectory)) {
            if (folder.endsWith("current") && !LogTail.accepts(copy.resolve(folder))) {
                return false;
            }
        }
        return true;
    }

    private static boolean isSnapshot(Path file) {
        return file.getParent() != null && file.getParent().endsWith("sm");
    }

    private static Set<Path> files(Path folder, Predicate<Path> wanted) throws IOException {
        Set<Path> files = paths(folder, Files::isRegularFile);
        files.removeIf(wanted.negate());
        return files;
    }

    private static Set<Path> paths(Path folder, Predicate<Path> kind) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(kind).map(folder::relativize).collect(Collectors.toCollection(HashSet::new));
        } catch (java.io.UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Deletes a folder with its content. Does nothing when it does not exist. */
    public static void delete(Path folder) throws IOException {
        if (!Files.exists(folder)) {
            return;
        }
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path file : all.sorted(java.util.Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
