package io.zitipekko.transport.text;

import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A {@link GoDuration} that may count days, as people type it: {@code 2h}, {@code 7d}, {@code 1d12h}. */
public final class DayDuration {
    private static final Pattern DAYS = Pattern.compile("(\\d{1,5})d(.*)");

    private DayDuration() {}

    /** @throws IllegalArgumentException when the text is no duration */
    public static Duration parse(String text) {
        Matcher days = DAYS.matcher(text.strip());
        return days.matches()
                ? Duration.ofDays(Integer.parseInt(days.group(1)))
                        .plus(days.group(2).isEmpty() ? Duration.ZERO : GoDuration.parse(days.group(2)))
                : GoDuration.parse(text);
    }

    public static String text(Duration duration) {
        long days = duration.toDays();
        if (days <= 0) {
            return GoDuration.text(duration);
        }
        Duration rest = duration.minusDays(days);
        return days + "d" + (rest.isZero() ? "" : GoDuration.text(rest));
    }
}
