package io.zitipekko.terminal;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Locale;

/** A number of bytes, for people. */
public final class ByteText {
    private static final List<String> UNITS = List.of("B", "kB", "MB", "GB", "TB", "PB", "EB");

    private ByteText() {}

    /** Empty for anything but a number. */
    public static String of(JsonNode count) {
        return count.isNumber() ? of(count.asLong()) : "";
    }

    public static String of(long count) {
        int power = (int) Math.log10((double) Math.max(1, count)) / 3;
        double value = count / Math.pow(1000, power);
        return String.format(Locale.ROOT, power > 0 && value < 10 ? "%.1f %s" : "%.0f %s", value, UNITS.get(power));
    }
}
