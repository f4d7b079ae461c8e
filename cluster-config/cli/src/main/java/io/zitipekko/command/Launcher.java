package io.zitipekko.command;

import io.zitipekko.transport.text.ProgramName;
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
        return Optional.ofNullable(System.getProperty(SCRIPT));
    }

    /** Returns the script of the package or of the source tree. Empty if Java was started without one. */
    public static Optional<String> script() {
        return packaged()
                .or(() -> Optional.ofNullable(System.getProperty("ziti.clone")).map(clone -> clone + "/ziti-pekko"));
    }

    /** Quotes a word of such a command for a shell. */
    public static String quoted(String word) {
        return word.matches("[\\w@%+=:,./-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
