package io.zitipekko.actors.controller.raft.folder;

import io.zitipekko.actors.controller.raft.RaftLogException;
import io.zitipekko.transport.text.Explanation;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The folder of one node's log. Only one process can use it at a time. It holds a lock, which the operating system
 * releases when the process dies; a marker with its network and node; and the log.
 */
public final class StoreFolder implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StoreFolder.class);

    /**
     * Folders in use by this process. The process must not open the lock file of such a folder again, because closing
     * any handle of that file releases the lock.
     */
    private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

    private final Path folder;
    private final Path held;
    private final FileChannel lockFile;
    private final FileLock lock;
    private final NetworkMarker marker;

    private StoreFolder(Path folder, Path held, FileChannel lockFile, FileLock lock, NetworkMarker marker) {
        this.folder = folder;
        this.held = held;
        this.lockFile = lockFile;
        this.lock = lock;
        this.marker = marker;
    }

    /** Whether {@code folder} holds a log, so that a controller with this folder needs nobody to add it. */
    public static boolean holdsLog(Path folder) {
        return Files.exists(folder.resolve(NetworkMarker.FILE)) || Files.exists(folder.resolve("raft"));
    }

    /** Whether the folder of a running log was deleted or moved away. False if the disk does not tell. */
    public static boolean isGone(Path folder) {
        return Files.notExists(folder.resolve("raft"));
    }

    /**
     * Creates the folder if it is missing and locks it.
     *
     * @param trustDomain trust domain of the network; empty when the caller does not know it
     * @throws RaftLogException when the folder cannot be created or written, another controller uses it, or it belongs
     *     to another network or node
     */
    public static StoreFolder open(Path folder, String trustDomain, String nodeId) {
        StoreFolder locked = lock(folder, trustDomain, nodeId);
        warnIfOpenToOthers(locked.held);
        return locked;
    }

    /**
     * Fails as {@link #open} would. A second process of one controller learns the reason from this, and not from ports that
     * are taken, too.
     */
    public static void requireFree(Path folder, String trustDomain, String nodeId) {
        lock(folder, trustDomain, nodeId).close();
    }

    /** Whether a controller runs with this folder. Changes nothing. False if it cannot tell: {@link #open} then says why. */
    public static boolean isInUse(Path folder) {
        try {
            Path real = folder.toRealPath();
            if (!HELD.add(real)) {
                return true;
            }
            try (FileChannel lockFile = FileChannel.open(real.resolve("lock"), StandardOpenOption.WRITE)) {
                return lockFile.tryLock() == null;
            } finally {
                HELD.remove(real);
            }
        } catch (IOException noLockFile) {
            return false;
        }
    }

    private static StoreFolder lock(Path folder, String trustDomain, String nodeId) {
        Path real = make(folder);
        if (!HELD.add(real)) {
            throw inUse(folder);
        }
        try {
            return lock(folder, real, trustDomain, nodeId);
        } catch (RuntimeException e) {
            HELD.remove(real);
            throw e;
        }
    }

    /**
     * Creates the folder if it is missing. Only this user may enter the new folder, because the log holds tokens and
     * secrets. An existing folder keeps its permissions.
     *
     * @return the canonical path of the folder, whichever links lead there
     * @throws RaftLogException when the folder cannot be created
     */
    public static Path make(Path folder) {
        try {
            if (!Files.isDirectory(folder)) {
                Path parent = folder.toAbsolutePath().getParent();
                if (parent != null) {
                    Files.createDirectories(parent);
                }
                createForOwner(folder);
            }
            return folder.toRealPath();
        } catch (FileAlreadyExistsException e) {
            throw new RaftLogException("data directory '" + folder + "' is not a folder: choose another path", e);
        } catch (IOException e) {
            throw new RaftLogException(
                    "data directory '" + folder + "' cannot be created (" + Explanation.of(e)
                            + "): check its permissions, or choose another path",
                    e);
        }
    }

    private static void createForOwner(Path folder) throws IOException {
        try {
            if (folder.getFileSystem().supportedFileAttributeViews().contains("posix")) {
                Files.createDirectory(
                        folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            } else {
                Files.createDirectory(folder);
            }
        } catch (FileAlreadyExistsException e) {
            if (!Files.isDirectory(folder)) {
                throw e;
            }
            // Another thread has just made it.
        }
    }

    /** Whether every user of this machine can enter the folder: it and all folders above it admit them. */
    static boolean isOpenToOthers(Path real) throws IOException {
        for (Path each = real; each != null; each = each.getParent()) {
            PosixFileAttributeView view = Files.getFileAttributeView(each, PosixFileAttributeView.class);
            if (view == null || !view.readAttributes().permissions().contains(PosixFilePermission.OTHERS_EXECUTE)) {
                return false;
            }
        }
        return true;
    }

    private static void warnIfOpenToOthers(Path real) {
        try {
            if (isOpenToOthers(real)) {
                LOG.warn(
                        "other users of this machine can read the tokens and secrets in the data directory: run chmod 700 {}",
                        real);
            }
        } catch (IOException e) {
            LOG.warn("cannot check the permissions of data directory {}: {}", real, Explanation.of(e));
        }
    }

    private static StoreFolder lock(Path folder, Path real, String trustDomain, String nodeId) {
        FileChannel lockFile;
        try {
            lockFile = FileChannel.open(folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        } catch (IOException e) {
            throw new RaftLogException(
                    "data directory '" + folder + "' cannot be written (" + Explanation.of(e)
                            + "): give this user write access, or choose another path",
                    e);
        }
        try {
            FileLock lock = tryLock(folder, lockFile);
            return new StoreFolder(folder, real, lockFile, lock, NetworkMarker.read(folder, trustDomain, nodeId));
        } catch (RaftLogException e) {
            closeQuietly(lockFile, e);
            throw e;
        } catch (IOException e) {
            closeQuietly(lockFile, e);
            throw new RaftLogException(
                    "data directory '" + folder + "' cannot be used (" + Explanation.of(e)
                            + "): check the disk, or choose another path",
                    e);
        }
    }

    private static FileLock tryLock(Path folder, FileChannel lockFile) throws IOException {
        FileLock lock = lockFile.tryLock();
        if (lock == null) {
            throw inUse(folder);
        }
        return lock;
    }

    private static RaftLogException inUse(Path folder) {
        return new RaftLogException("data directory '" + folder
                + "' is in use by another running controller: stop that one, or choose another path");
    }

    private static void closeQuietly(FileChannel lockFile, Exception reason) {
        try {
            lockFile.close();
        } catch (IOException e) {
            reason.addSuppressed(e);
        }
    }

    /** Folder of the Raft log. */
    public Path raftDir() {
        return folder.resolve("raft");
    }

    /** Folder of the log's segments. */
    public Path segments() {
        return log().resolve("current");
    }

    /** Folder of the log with its snapshots. */
    public Path log() {
        return raftDir().resolve(requireLogId().toString());
    }

    /** Id of the log in this folder; empty when there is none. */
    public Optional<UUID> logId() {
        return marker.logId();
    }

    public UUID requireLogId() {
        return logId().orElseThrow(() -> new IllegalStateException("data directory '" + folder + "' has no Raft log"));
    }

    public Path path() {
        return folder;
    }

    public NetworkMarker marker() {
        return marker;
    }

    @Override
    public void close() {
        try {
            lock.release();
            lockFile.close();
        } catch (IOException e) {
            // The lock ends with the process at the latest. A user can do nothing about this failure.
            throw new RaftLogException("data directory '" + folder + "' cannot be released: " + Explanation.of(e), e);
        } finally {
            HELD.remove(held);
        }
    }
}
