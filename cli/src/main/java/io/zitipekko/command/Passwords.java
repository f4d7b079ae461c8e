package io.zitipekko.command;

import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.SecureRandom;
import org.jspecify.annotations.Nullable;

/** Asks for passwords, so that users need not write them on the command line, where other users of the machine could see them. */
public final class Passwords {
    private Passwords() {}

    /**
     * The password of an option, or the answer to {@link #ask} if the user left the option out.
     *
     * @param option names it in error messages
     */
    public static String given(String option, @Nullable String value, String prompt) {
        return value == null ? ask(prompt) : TextOption.require(option, value);
    }

    /** Asks at the terminal and hides the typed text. Without a terminal, reads the next line of standard input. */
    public static String ask(String prompt) {
        return required(
                answer(prompt),
                "no password given: pass -p PASSWORD, enter it at the prompt, or pipe it to standard input");
    }

    /** As {@link #ask}, for a one-time password. */
    public static String askCode(String prompt) {
        return required(
                answer(prompt),
                "no TOTP code given: enter it at the prompt, or pipe it to standard input (on the line"
                        + " after the password, if you pipe both)");
    }

    private static @Nullable String answer(String prompt) {
        Console console = Invocation.console();
        if (console != null) {
            char[] typed = console.readPassword("%s: ", prompt);
            return typed == null ? null : new String(typed);
        }
        BufferedReader input = Invocation.lines();
        try {
            if (!input.ready()) {
                // Otherwise nobody would know why the command waits.
                Invocation.err().println(prompt + " (reading from standard input):");
            }
            return input.readLine();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the password from standard input", e);
        }
    }

    private static String required(@Nullable String answer, String otherwise) {
        if (answer == null || answer.isEmpty()) {
            throw new CommandFailure(otherwise);
        }
        return answer;
    }

    /** A new password, without characters that look alike. */
    public static String random() {
        String letters = "abcdefghijkmnpqrstuvwxyzABCDEFGHJKLMNPQRSTUVWXYZ23456789";
        SecureRandom random = new SecureRandom();
        StringBuilder password = new StringBuilder();
        for (int i = 0; i < 16; i++) {
            password.append(letters.charAt(random.nextInt(letters.length())));
        }
        return password.toString();
    }
}
