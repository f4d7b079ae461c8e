package io.zitipekko.transport.identity.pem;

import io.zitipekko.transport.system.OperatingSystem;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * A file that must not be replaced, because a sandbox hides it by a mount, which a rename would remove. The pin is a lock
 * on one byte far beyond the file's end, so it disturbs nobody and ends with its process. Linux only. Blocks.
 */
public final class PinnedFile {
    private static final long POSITION = 0x7a697469;
    /** Unlike an attempt to lock, it also tells of a file that we may not write. */
    private static final Path LOCKS = Path.of("/proc/locks");

    private PinnedFile() {}

    /** Pins the file until the result is closed, or this process closes any other descriptor of the file. */
    public static Closeable pin(Path file) throws IOException {
        FileChannel channel = FileChannel.open(file);
        try {
            if (channel.tryLock(POSITION, 1, true) == null) {
                throw new IOException("another program has locked it");
            }
            return channel;
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    /** @throws IOException if a process of this machine has pinned the file */
    public static void requireFree(Path file) throws IOException {
        if (!OperatingSystem.isLinux() || !Files.isReadable(LOCKS) || !Files.exists(file)) {
            return;
        }
        // Without the device, whose number differs from that of stat on btrfs and overlayfs.
        String pin = ":" + Files.getAttribute(file, "unix:ino") + " " + POSITION + " " + POSITION;
        try (Stream<String> locks = Files.lines(LOCKS)) {
            if (locks.anyMatch(lock -> lock.endsWith(pin))) {
                throw new IOException(file + " cannot be replaced while 'exec' hides it from a command");
            }
        }
    }
}
