package io.zitipekko.node.controller;

import io.zitipekko.transport.text.Explanation;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** A temporary folder for secrets, open only to its owner. It is also deleted if a signal ends the process. */
final class WorkFolder implements Closeable {
    private final Path path;
    private final Thread onExit = new Thread(this::deleteOnExit);
    private boolean deleted;

    WorkFolder(Path parent, String prefix) throws IOException {
        path = Files.createTempDirectory(parent, prefix);
        Runtime.getRuntime().addShutdownHook(onExit);
    }

    Path path() {
        return path;
    }

    synchronized void createFolders(Path folder) throws IOException {
        if (deleted) {
            throw new IOException("it was interrupted");
        }
        Files.createDirectories(folder, mode("rwx------"));
    }

    synchronized FileChannel create(Path file) throws IOException {
        createFolders(file.resolveSibling(""));
        return FileChannel.open(
                file, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), mode("rw-------"));
    }

    static FileAttribute<?>[] mode(String permissions) {
        return FileSystems.getDefault().supportedFileAttributeViews().contains("posix")
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
                }
                : new FileAttribute<?>[0];
    }

    private synchronized void delete() throws IOException {
        deleted = true;
        StoreCopy.delete(path);
    }

    private void deleteOnExit() {
        try {
            delete();
        } catch (IOException e) {
            System.err.println("warning: delete " + path + ", which may hold secrets: " + Explanation.of(e));
        }
    }

    @Override
    public void close() throws IOException {
        delete();
        try {
            Runtime.getRuntime().removeShutdownHook(onExit);
        } catch (IllegalStateException exiting) {
            // The hook finds nothing left.
        }
    }
}
