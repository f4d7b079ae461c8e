package io.zitipekko.transport.system;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** This machine's host name. The JDK would also look it up in DNS, which may take seconds or fail. */
public final class MachineName {
    /** Controllers refuse a login with a longer one. */
    private static final int MAX_LENGTH = 255;

    private MachineName() {}

    /** The name at this moment, or an empty string if the system does not tell it. */
    public static String read() {
        if (OperatingSystem.isWindows()) {
            return System.getenv().getOrDefault("COMPUTERNAME", "");
        }
        try (InputStream name = OperatingSystem.isLinux()
                ? Files.newInputStream(Path.of("/proc/sys/kernel/hostname"))
                : new ProcessBuilder("/bin/hostname").start().getInputStream()) {
            return new String(name.readNBytes(MAX_LENGTH), StandardCharsets.UTF_8).strip();
        } catch (IOException | SecurityException hidden) {
            return "";
        }
    }
}
