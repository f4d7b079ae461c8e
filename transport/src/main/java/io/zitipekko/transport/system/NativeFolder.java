package io.zitipekko.transport.system;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Where native libraries are unpacked before they are loaded. Without them a tunneler can neither intercept nor verify
 * connections, so on a full disk they go into memory.
 */
public final class NativeFolder {
    private static final Path MEMORY = Path.of("/dev/shm");
    private static final long NEEDED_BYTES = 16 << 20;

    private NativeFolder() {}

    /** Call this before a library is loaded. A folder that the user has chosen for one stays. */
    public static void avoidFullDisk() {
        File temporary = new File(System.getProperty("java.io.tmpdir"));
        // JNA prefers the user's cache, if it may write there.
        File home = new File(System.getProperty("user.home"));
        if (OperatingSystem.isLinux()
                && (!hasRoom(temporary) || (home.canWrite() && !hasRoom(home)))
                && hasRoom(MEMORY.toFile())
                && allowsPrograms(MEMORY)) {
            System.getProperties().putIfAbsent("jna.tmpdir", MEMORY.toString());
            System.getProperties().putIfAbsent("org.conscrypt.native.workdir", MEMORY.toString());
        }
    }

    private static boolean hasRoom(File folder) {
        return folder.canWrite() && folder.getUsableSpace() >= NEEDED_BYTES;
    }

    /** Containers often mount it with {@code noexec}. */
    private static boolean allowsPrograms(Path folder) {
        try {
            Path probe = Files.createTempFile(
                    folder,
                    "ziti-",
                    "",
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            boolean allowed = Files.isExecutable(probe);
            Files.delete(probe);
            return allowed;
        } catch (IOException unusable) {
            return false;
        }
    }
}
