package io.zitipekko.local;

import io.zitipekko.config.MinimalConfigs;
import io.zitipekko.node.NodeException;
import io.zitipekko.pki.FileOwner;
import io.zitipekko.transport.identity.pem.OwnerAcl;
import io.zitipekko.transport.text.Explanation;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A folder with keys that one process uses at a time. */
public final class PrivateHome {
    /** This process must not open these files again, because closing any descriptor of a file ends its lock. */
    private static final Map<Path, FileChannel> HELD = new HashMap<>();

    private PrivateHome() {}

    /**
     * Creates the folder of {@code file} if needed, and locks the file until the result is closed or the process ends.
     *
     * @throws NodeException if the folder is not writable, belongs to another user, or is in use
     */
    public static Closeable lock(Path file) {
        Path folder = file.toAbsolutePath().resolveSibling("");
        MinimalConfigs.requireUsable(folder);
        FileOwner.refusal(file).ifPresent(reason -> {
            throw new NodeException(reason);
        });
        try {
            create(folder);
            return take(folder.toRealPath().resolve(file.getFileName())).orElseThrow(() -> inUse(folder));
        } catch (IOException e) {
            throw new NodeException(
                    "cannot write to " + folder + ": " + Explanation.of(e)
                            + (e instanceof AccessDeniedException ? ": run as its owner, or" : ":")
                            + " choose another --home",
                    e);
        }
    }

    static NodeException inUse(Path folder) {
        return new NodeException(folder + " is in use: stop the process that runs there, or choose another --home");
    }

    private static synchronized Optional<FileChannel> take(Path file) throws IOException {
        HELD.values().removeIf(channel -> !channel.isOpen());
        if (HELD.containsKey(file)) {
            return Optional.empty();
        }
        FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (!locks(channel)) {
            channel.close();
            return Optional.empty();
        }
        HELD.put(file, channel);
        return Optional.of(channel);
    }

    private static boolean locks(FileChannel channel) throws IOException {
        try {
            return channel.tryLock() != null;
        } catch (OverlappingFileLockException heldByThisProcess) {
            return false;
        }
    }

    /** Closes a new or empty folder to other users. One with other content keeps its permissions. */
    private static void create(Path folder) throws IOException {
        Files.createDirectories(folder);
        PosixFileAttributeView modes = Files.getFileAttributeView(folder, PosixFileAttributeView.class);
        try (Stream<Path> content = Files.list(folder)) {
            if (content.findAny().isPresent()) {
                return;
            }
            if (modes == null) {
                OwnerAcl.restrict(folder);
            } else if (modes.getOwner().getName().equals(System.getProperty("user.name"))) {
                modes.setPermissions(PosixFilePermissions.fromString("rwx------"));
            }
        }
    }
}
