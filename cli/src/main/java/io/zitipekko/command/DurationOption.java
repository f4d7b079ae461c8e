package io.zitipekko.command;

import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.transport.text.DayDuration;
import java.time.Duration;

/** Reads the value of an option that is a duration. Unlike a config file, it may count days and weeks: {@code 7d}, {@code 2w}. */
public final class DurationOption {
    private DurationOption() {}

    /** @throws CommandFailure if the text is none; the message names the option */
    public static Duration read(String option, String text) {
        try {
            return DayDuration.parse(text);
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(option + " " + e.getMessage(), e);
        }
    }
}
