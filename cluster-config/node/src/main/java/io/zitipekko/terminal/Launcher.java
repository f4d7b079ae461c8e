package io.zitipekko.terminal;

import io.zitipekko.transport.system.OperatingSystem;
import io.zitipekko.transport.text.ProgramName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The script that started this program. A package has a script of its own, which sets the two system properties. */
public final class Launcher {
    private static final String SCRIPT = "ziti.launcher";

    private Launcher() {}

    /** Returns the first word of the commands that messages tell users to type. */
    public static String typed() {
        return ProgramName.typed();
    }

    /** Returns the path of the package's script. Empty in a source tree. */
    public static Optional<String> packaged() {
        return installed().map(Path::toString).or(() -> Optional.ofNullable(System.getProperty(SCRIPT)));
    }

    /**
     * Returns the script that starts the current version, if a server's line has installed this program. Units and ssh's
     * config must name that one, because later upgrades remove this version's folder.
     */
    public static Optional<Path> installed() {
        return Optional.ofNullable(System.getProperty(SCRIPT)).map(Path::of).flatMap(Launcher::current);
    }

    static Optional<Path> current(Path script) {
        Path base = script.resolve("../../..").normalize();
        return Optional.of(base.resolve("bin").resolve(script.getFileName()))
                .filter(current -> base.endsWith("ziti-pekko-client") && Files.exists(current));
    }

    /** Returns the script of the package or of the source tree. Empty if Java was started without one. */
    public static Optional<String> script() {
        return packaged()
                .or(() -> Optional.ofNullable(System.getProperty("ziti.clone")).map(clone -> clone + "/ziti-pekko"));
    }

    /** Returns what starts this program from any folder, without quotes. */
    public static String anywhere() {
        // Other programs than shells find no batch file by its bare name.
        return typed().matches("[\\w-]+") && !OperatingSystem.isWindows() ? typed() : script().orElse(typed());
    }

    /** Quotes a word of such a command for this system's shell. */
    public static String quoted(String word) {
        return Shell.usual().quoted(word);
    }
}
