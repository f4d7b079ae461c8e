package io.zitipekko.command.autostart;

import io.zitipekko.command.systemd.ServiceUser;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.transport.system.OperatingSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;

/** How this system starts a program at each login of this user. Blocks. */
public sealed interface Autostart permits UserUnit, LaunchAgent, RunKey {
    /** The file in the state directory, on the systems without a journal. */
    String LOG = "up.log";

    /** Refuses before anything is read or changed. */
    static void requirePossible() {
        if (OperatingSystem.CURRENT == OperatingSystem.OTHER) {
            throw new CommandFailure(
                    "--service works only on Linux, macOS and Windows: leave it out, and keep the command running");
        }
        if (OperatingSystem.CURRENT == OperatingSystem.MACOS && ServiceUser.isRoot()) {
            throw new CommandFailure("on macOS, --service runs as you: leave out sudo");
        }
        if (OperatingSystem.isLinux()
                && !Files.exists(
                        Path.of(System.getenv().getOrDefault("XDG_RUNTIME_DIR", "/run/user"), "systemd", "private"))) {
            throw new CommandFailure(
                    "--service needs root, or a login session with systemd, and this has neither: run it with sudo, or after a login as this user");
        }
    }

    /** @param usual whether this is the user's usual state directory. Each other one has a name of its own */
    static Autostart of(Path home, boolean usual) {
        String name = "ziti-pekko"
                + (usual ? "" : "-" + HexFormat.of().toHexDigits(home.toString().hashCode()));
        return switch (OperatingSystem.CURRENT) {
            case WINDOWS -> new RunKey(name, home);
            case MACOS -> new LaunchAgent("io.zitipekko." + name, home);
            case LINUX, OTHER -> new UserUnit(name + ".service");
        };
    }

    /**
     * Lets this version start at login in place of the others that a server's line has installed. Only Windows needs
     * that: elsewhere, the system starts a link to the current version.
     */
    static void adopt() throws IOException {
        if (OperatingSystem.isWindows()) {
            RunKey.adoptAll();
        }
    }

    /** Refuses, or warns, if the program would lack something at a login that it has in this terminal. */
    default void requireSameAccess() throws IOException {}

    /** Starts this program with these arguments, now and at each login. */
    void install(List<String> arguments) throws IOException;

    /** Takes that back, and returns whether it was installed. The system may also stop the program. */
    boolean remove() throws IOException;

    /** Where the user finds the program's output. */
    String log();

    /** The end of that output. */
    List<String> lastLines(int count) throws IOException;

    /** Whole sentences, for a program that has not started. */
    default String startAdvice() {
        return "Its log tells why: " + log();
    }

    /** Whole sentences, for a program that runs and has not connected. */
    default String connectionAdvice() {
        return "Its log: " + log() + ".";
    }
}
