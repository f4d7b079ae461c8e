package io.zitipekko.transport.text;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads durations of node files and configs: {@code 1h30m}, {@code 1.5s}, {@code 5000ms}, {@code 0} (protocol/07 section 1). */
public final class GoDuration {
    private static final Pattern PART = Pattern.compile("(\\d+(?:\\.\\d*)?|\\.\\d+)(ns|us|µs|ms|s|m|h)");
    /** BigDecimal needs quadratic time for a long number. The longest duration has 25 characters. */
    private static final int MAX_LENGTH = 100;

    private GoDuration() {}

    /** @throws IllegalArgumentException when the text is no duration */
    public static Duration parse(String text) {
        String rest = text.strip();
        if (rest.length() > MAX_LENGTH) {
            throw new IllegalArgumentException("'" + rest.substring(0, 20) + "...' (expected: a duration of at most "
                    + MAX_LENGTH + " characters, such as 1m30s)");
        }
        boolean negative = rest.startsWith("-");
        if (negative || rest.startsWith("+")) {
            rest = rest.substring(1);
        }
        if (rest.equals("0")) {
            return Duration.ZERO;
        }
        Matcher part = PART.matcher(rest);
        BigDecimal nanos = BigDecimal.ZERO;
        int end = 0;
        while (part.region(end, rest.length()).lookingAt()) {
            nanos = nanos.add(new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(nanos(part.group(2)))));
            end = part.end();
        }
        if (end == 0 || end != rest.length() || nanos.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0) {
            throw new IllegalArgumentException("'" + text + "' (expected: a duration such as 30s, 1m30s or 500ms)");
        }
        return Duration.ofNanos(negative ? -nanos.longValue() : nanos.longValue());
    }

    /** The duration as a file would have it, such as {@code 1m30s} or {@code 500ms}. */
    public static String text(Duration duration) {
        if (duration.isNegative()) {
            return "-" + text(duration.negated());
        }
        StringBuilder text = new StringBuilder();
        long rest = duration.toNanos();
        for (String unit : new String[] {"h", "m", "s", "ms", "us", "ns"}) {
            long size = nanos(unit);
            if (rest >= size) {
                text.append(rest / size).append(unit);
                rest %= size;
            }
        }
        return text.isEmpty() ? "0s" : text.toString();
    }

    private static long nanos(String unit) {
        return switch (unit) {
            case "ns" -> 1L;
            case "us", "µs" -> 1_000L;
            case "ms" -> 1_000_000L;
            case "s" -> 1_000_000_000L;
            case "m" -> 60_000_000_000L;
            case "h" -> 3_600_000_000_000L;
            default -> throw new IllegalArgumentException("unit '" + unit + "' (expected: ns, us, ms, s, m or h)");
        };
    }
}
