package io.zitipekko.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;

/** Runs commands in this process. */
public final class CommandLines {
    private CommandLines() {}

    /** The exit code. */
    public static int run(String... words) {
        return Main.commandLineFor(words).execute(words);
    }

    /** The error message of a command that fails. */
    public static String refusal(String... words) {
        StringWriter message = new StringWriter();
        int code = Main.commandLineFor(words)
                .setErr(new PrintWriter(message, true))
                .execute(words);
        assertThat(code).as(String.join(" ", words)).isNotZero();
        return message.toString();
    }

    /** Standard output of a command. */
    public static String printed(Runnable command) {
        PrintStream before = System.out;
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        System.setOut(new PrintStream(text, true, StandardCharsets.UTF_8));
        try {
            command.run();
        } finally {
            System.setOut(before);
        }
        return text.toString(StandardCharsets.UTF_8);
    }
}
