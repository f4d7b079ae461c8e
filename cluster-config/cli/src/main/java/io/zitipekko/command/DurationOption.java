package io.zitipekko.command;

import io.zitipekko.transport.text.GoDuration;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the value of an option that is a duration. Unlike a config file, it may count days: {@code 7d}. */
public final class DurationOption {
    private static final Pattern DAYS = Pattern.compile("(\\d{1,5})d(.*)");

    private DurationOption() {}

    /** @throws CommandFailure if the text is none; the message names the option */
    public static Duration read(String option, String text) {
        try {
            Matcher days = DAYS.matcher(text.strip());
            return days.matches()
                    ? Duration.ofDays(Integer.parseInt(days.group(1)))
                            .plus(days.group(2).isEmpty() ? Duration.ZERO : GoDuration.parse(days.group(2)))
                    : GoDuration.parse(text);
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(option + " " + e.getMessage(), e);
        }
    }
}
