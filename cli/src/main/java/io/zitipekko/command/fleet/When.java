package io.zitipekko.command.fleet;

import io.zitipekko.command.TimeText;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.transport.text.DayDuration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;

/** Reads a future time: a date, a time in ISO format, or a duration from now. */
final class When {
    private When() {}

    /** @throws CommandFailure if the text is none of these, or names a time in the past */
    static Instant parse(String option, String text, Instant now) {
        Instant end = read(option, text.strip(), now).truncatedTo(ChronoUnit.SECONDS);
        if (!end.isAfter(now)) {
            throw new CommandFailure(option + " '" + text + "' is in the past");
        }
        return end;
    }

    private static Instant read(String option, String text, Instant now) {
        try {
            if (text.contains(":")) {
                return TimeText.parse(text, ZoneId.systemDefault());
            }
            if (text.indexOf('-') > 0) {
                // The named day is the last one.
                return LocalDate.parse(text)
                        .plusDays(1)
                        .atStartOfDay(ZoneId.systemDefault())
                        .toInstant();
            }
            return now.plus(DayDuration.parse(text));
        } catch (DateTimeParseException | IllegalArgumentException e) {
            throw new CommandFailure(
                    option + " '" + text
                            + "' (expected: a date such as 2030-12-31, a time such as 2030-12-31T18:00:00Z,"
                            + " or a duration such as 24h or 7d)",
                    e);
        }
    }
}
