package io.zitipekko.command.systemd;

import io.zitipekko.terminal.CommandFailure;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs programs such as {@code systemctl}. Blocks. */
public final class SystemProgram {
    private static final int MAX_OUTPUT = 1 << 20;

    private SystemProgram() {}

    /** @param output also that of standard error */
    public record Result(boolean ok, String output) {}

    public static ProcessBuilder builder(List<String> command) {
        // After 'su', the PATH lacks the folder of useradd.
        List<String> words = new ArrayList<>(List.of("env", "PATH=" + System.getenv("PATH") + ":/usr/sbin:/sbin"));
        words.addAll(command);
        ProcessBuilder builder = new ProcessBuilder(words);
        // Our errors quote its complaint. Unlike LC_ALL, this keeps the character set.
        builder.environment().put("LANGUAGE", "C");
        return builder.directory(Path.of("/").toFile()).redirectErrorStream(true);
    }

    /** The process ends with this one. Ctrl-C would not reach the session of a {@link ServiceUser}. */
    public static Process start(ProcessBuilder builder) throws IOException {
        Process process = builder.start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroy));
        return process;
    }

    public static Result run(String... command) throws IOException {
        return run("", List.of(command));
    }

    public static Result run(String input, List<String> command) throws IOException {
        Process process = start(builder(command));
        String text;
        try (InputStream output = process.getInputStream()) {
            try (OutputStream in = process.getOutputStream()) {
                in.write(input.getBytes(StandardCharsets.UTF_8));
            }
            text = new String(output.readNBytes(MAX_OUTPUT), StandardCharsets.UTF_8).strip();
        }
        return new Result(exitCode(process) == 0, text);
    }

    /** Returns its output. */
    public static String require(String... command) throws IOException {
        Result result = run(command);
        if (!result.ok()) {
            throw new CommandFailure("'" + String.join(" ", command) + "' failed: " + result.output());
        }
        return result.output();
    }

    public static int exitCode(Process process) throws InterruptedIOException {
        try {
            return process.waitFor();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the command was interrupted");
        }
    }
}
