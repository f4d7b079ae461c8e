package io.zitipekko.terminal;

import io.zitipekko.transport.system.OperatingSystem;
import io.zitipekko.transport.text.ShellWord;

/** The syntax of the commands that we print for users to paste. */
public enum Shell {
    POSIX,
    POWERSHELL;

    /** That of this system. */
    public static Shell usual() {
        return OperatingSystem.isWindows() ? POWERSHELL : POSIX;
    }

    public String quoted(String word) {
        if (this == POSIX) {
            return ShellWord.of(word);
        }
        // PowerShell splits an option at a dot, and takes typographic quotes for plain ones.
        return word.matches("[\\w./\\\\][\\w@+=:./\\\\-]*|-[\\w-]+")
                ? word
                : "'" + ShellWord.printable(word).replaceAll("['\u2018-\u201b]", "$0$0") + "'";
    }

    /** The line in a file, for use between double quotes. */
    public String contentOf(String file) {
        return (this == POSIX ? "$(cat " : "$(Get-Content -LiteralPath ") + quoted(file) + ")";
    }

    /** The name of a program that comes with the system. In Windows PowerShell, a plain {@code curl} is another command. */
    public String program(String name) {
        return this == POSIX ? name : name + ".exe";
    }
}
