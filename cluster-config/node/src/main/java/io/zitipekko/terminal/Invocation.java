package io.zitipekko.terminal;

import java.io.BufferedReader;
import java.io.Console;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What a command gets beside its arguments: its standard streams and the folder of its saved logins. Several commands can
 * so run in one JVM at once. Without an invocation, a command has those of the process.
 *
 * <p>An invocation holds for the thread that runs the command. A callback on another thread must take its stream along.
 */
public final class Invocation {
    private static final ThreadLocal<@Nullable Invocation> CURRENT = new ThreadLocal<>();

    private final InputStream in;
    private final PrintStream out;
    private final PrintStream err;
    private final Path logins;
    private @Nullable BufferedReader lines;

    public Invocation(InputStream in, PrintStream out, PrintStream err, Path logins) {
        this.in = in;
        this.out = out;
        this.err = err;
        this.logins = logins;
    }

    /** Does the work on this thread, with these streams and logins. */
    public <T> T during(Supplier<T> work) {
        Invocation before = CURRENT.get();
        CURRENT.set(this);
        try {
            return work.get();
        } finally {
            CURRENT.set(before);
        }
    }

    public static InputStream in() {
        Invocation own = CURRENT.get();
        return own == null ? System.in : own.in;
    }

    public static PrintStream out() {
        Invocation own = CURRENT.get();
        return own == null ? System.out : own.out;
    }

    public static PrintStream err() {
        Invocation own = CURRENT.get();
        return own == null ? System.err : own.err;
    }

    /** The terminal, if the command has the process's streams and those are one. */
    public static @Nullable Console console() {
        return CURRENT.get() == null ? System.console() : null;
    }

    /** Standard input as lines. All questions of a command share it, because a reader buffers more than the line that it returns. */
    public static BufferedReader lines() {
        Invocation own = CURRENT.get();
        if (own == null) {
            return OfProcess.LINES;
        }
        if (own.lines == null) {
            own.lines = reader(own.in);
        }
        return own.lines;
    }

    /**
     * The folder of the saved logins: {@code $ZITI_CONFIG_DIR} or {@code ~/.config/ziti}. Reads {@code HOME} first, because
     * the JDK ignores it and takes the home folder from the system's user database.
     */
    public static Path logins() {
        Invocation own = CURRENT.get();
        if (own != null) {
            return own.logins;
        }
        String chosen = System.getenv().getOrDefault("ZITI_CONFIG_DIR", "");
        String home = System.getenv().getOrDefault("HOME", "");
        return chosen.isBlank()
                ? Path.of(home.isBlank() ? System.getProperty("user.home") : home, ".config", "ziti")
                : Path.of(chosen);
    }

    private static BufferedReader reader(InputStream in) {
        return new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
    }

    private static final class OfProcess {
        static final BufferedReader LINES = reader(System.in);
    }
}
