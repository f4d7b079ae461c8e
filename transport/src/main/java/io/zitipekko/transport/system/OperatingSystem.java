package io.zitipekko.transport.system;

/** Ask this instead of looking for a file such as {@code /proc}: on Windows, every user may create that. */
public enum OperatingSystem {
    LINUX,
    MACOS,
    WINDOWS,
    OTHER;

    public static final OperatingSystem CURRENT = named(System.getProperty("os.name", ""));

    private static OperatingSystem named(String name) {
        if (name.startsWith("Windows")) {
            return WINDOWS;
        }
        return name.startsWith("Linux") ? LINUX : name.startsWith("Mac") ? MACOS : OTHER;
    }

    public static boolean isLinux() {
        return CURRENT == LINUX;
    }

    public static boolean isWindows() {
        return CURRENT == WINDOWS;
    }
}
