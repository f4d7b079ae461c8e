package io.zitipekko.command;

import io.zitipekko.pki.PkiFolder;
import io.zitipekko.terminal.Invocation;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.function.Consumer;
import picocli.CommandLine.Option;

/** The option {@code -o} of commands that issue an enrollment token. */
public final class JwtOutput {
    @Option(
            names = {"-o", "--jwt-output-file"},
            description = "Write the enrollment token (JWT) to this file.")
    Path file = Path.of("");

    public boolean isRequested() {
        return !file.toString().isEmpty();
    }

    /** Call this before the request. Otherwise the token would be lost, and a retry would find the name taken. */
    public void requireWritable() {
        if (isRequested()) {
            PkiFolder.requireWritable(file);
        }
    }

    /** The stream for messages, which must not mix with the token. */
    public PrintStream messages() {
        return isRequested() ? TokenFile.linesBeside(file) : Invocation.out();
    }

    /** Does nothing without the option. */
    public void write(String jwt, Consumer<String> say) {
        if (isRequested() && !jwt.isEmpty()) {
            PkiFolder.write(file, jwt, "rw-------");
            say.accept("enrollment token written to " + file);
        }
    }
}
