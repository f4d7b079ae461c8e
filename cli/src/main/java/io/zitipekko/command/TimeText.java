package io.zitipekko.command;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.time.temporal.TemporalAccessor;
import java.util.Locale;

/** Reads a date with a time, in the forms that {@code date} and our own tables print. */
public final class TimeText {
    private static final DateTimeFormatter FORMAT = new DateTimeFormatterBuilder()
            .append(DateTimeFormatter.ISO_LOCAL_DATE_TIME)
            .appendPattern("[XXX][XX][X]")
            .toFormatter(Locale.ROOT)
            .withResolverStyle(ResolverStyle.STRICT);

    private TimeText() {}

    /**
     * @param zone for a text without an offset
     * @throws DateTimeParseException if the text is no such time
     */
    public static Instant parse(String text, ZoneId zone) {
        String iso = text.strip()
                .toUpperCase(Locale.ROOT)
                .replaceFirst("UTC$", "Z")
                .replaceFirst("^([\\d-]{10}) ", "$1T")
                .replaceFirst(" (?=[Z+-])", "");
        TemporalAccessor time = FORMAT.parseBest(iso, OffsetDateTime::from, LocalDateTime::from);
        return time instanceof LocalDateTime local ? local.atZone(zone).toInstant() : Instant.from(time);
    }
}
