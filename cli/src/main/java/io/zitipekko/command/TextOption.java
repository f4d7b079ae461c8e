package io.zitipekko.command;

import io.zitipekko.terminal.CommandFailure;

/** Reads texts that scripts mostly take from a variable. */
public final class TextOption {
    private TextOption() {}

    /** Refuses an empty text. An option that was left out has another meaning than one with an unset variable. */
    public static String require(String option, String value) {
        if (value.isEmpty()) {
            throw new CommandFailure(option + " is empty: is the shell variable set?");
        }
        return value;
    }
}
