package io.zitipekko.command;

import io.zitipekko.terminal.CommandFailure;
import java.util.Locale;

/** Reads the value of an option that is {@code on} or {@code off}, in small or capital letters. OpenZiti also has {@code true} and {@code false}. */
public final class SwitchOption {
    private SwitchOption() {}

    /** @throws CommandFailure if the text is neither; the message names the option */
    public static boolean read(String option, String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "on", "true" -> true;
            case "off", "false" -> false;
            default -> throw new CommandFailure(option + ": '" + text + "' (expected: on or off)");
        };
    }
}
