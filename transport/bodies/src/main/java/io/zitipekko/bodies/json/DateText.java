package io.zitipekko.bodies.json;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Dates as {@code 2026-01-02T03:04:05.678Z}. Each entity of a list has at least two, and Java's formatter takes ten times as long. */
public final class DateText {
    private static final DateTimeFormatter ANY = DateTimeFormatter.ofPattern(
                    "yyyy-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);
    private static final int SECONDS_PER_DAY = 86_400;
    private static final byte[] SHAPE = "0000-00-00T00:00:00.000Z".getBytes(StandardCharsets.ISO_8859_1);

    private DateText() {}

    public static String of(Instant instant) {
        LocalDate day = LocalDate.ofEpochDay(Math.floorDiv(instant.getEpochSecond(), SECONDS_PER_DAY));
        if (day.getYear() < 1 || day.getYear() > 9999) {
            return ANY.format(instant);
        }
        int second = Math.floorMod(instant.getEpochSecond(), SECONDS_PER_DAY);
        byte[] text = SHAPE.clone();
        put(text, 3, day.getYear());
        put(text, 6, day.getMonthValue());
        put(text, 9, day.getDayOfMonth());
        put(text, 12, second / 3600);
        put(text, 15, second / 60 % 60);
        put(text, 18, second % 60);
        put(text, 22, instant.getNano() / 1_000_000);
        return new String(text, StandardCharsets.ISO_8859_1);
    }

    /** Writes the digits of a number up to this place. */
    private static void put(byte[] text, int last, int number) {
        for (int at = last, rest = number; rest > 0; at--, rest /= 10) {
            text[at] = (byte) ('0' + rest % 10);
        }
    }
}
