package io.zitipekko.node.controller;

import io.zitipekko.node.NodeException;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.stream.Stream;

/** Copies a controller's data directory while the controller runs. */
public final class StoreCopy {
    private StoreCopy() {}

    /**
     * Copies the folder. Blocks.
     *
     * @param target must not exist
     * @throws NodeException when there is nothing to copy or the target is not writable
     */
    public static void copy(Path data, Path target) {
        copy(data, target, Set.of());
    }

    /** @param leftOut files in {@code data} */
    static void copy(Path data, Path target, Set<Path> leftOut) {
        try (StoreView view = StoreView.of(data)) {
            if (Files.exists(target)) {
                throw new NodeException(target + " already exists: choose another folder");
            }
            requireOutside(data, target);
            write(view, data, target, leftOut);
        } catch (IOException e) {
            throw new NodeException("the data directory cannot be copied to " + target + ": " + Explanation.of(e), e);
        }
    }

    static void requireOutside(Path data, Path target) {
        if (target.toAbsolutePath().normalize().startsWith(data.toAbsolutePath().normalize())) {
            throw new NodeException(target + " is inside the data directory " + data + ": choose another folder");
        }
    }

    private static void write(StoreView view, Path data, Path target, Set<Path> leftOut) throws IOException {
        try {
            Files.createDirectories(target);
            if (Files.getFileStore(target).supportsFileAttributeView(PosixFileAttributeView.class)) {
                // The copy must not be open to others than the data.
                Files.setPosixFilePermissions(target, Files.getPosixFilePermissions(data));
            }
            for (Path folder : view.folders()) {
                Files.createDirectories(target.resolve(folder));
            }
            for (StoreView.File file : view.files()) {
                if (leftOut.contains(data.resolve(file.path()))) {
                    continue;
                }
                Path copy = target.resolve(file.path());
                try (OutputStream out = Files.newOutputStream(createLike(data.resolve(file.path()), copy))) {
                    file.content().writeTo(out);
                }
                Files.setLastModifiedTime(copy, file.modified());
            }
        } catch (IOException e) {
            try {
                // A part of a copy is of no use, and takes room on a disk that may be full.
                delete(target);
            } catch (IOException left) {
                e.addSuppressed(left);
            }
            throw e;
        }
    }

    /** With the original's permissions, unless the log has deleted it by now. */
    private static Path createLike(Path original, Path copy) throws IOException {
        String permissions = "rw-------";
        try {
            permissions = PosixFilePermissions.toString(Files.getPosixFilePermissions(original));
        } catch (NoSuchFileException | UnsupportedOperationException unknown) {
            // Only the owner gets access.
        }
        return Files.createFile(copy, WorkFolder.mode("rw" + permissions.substring(2)));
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
