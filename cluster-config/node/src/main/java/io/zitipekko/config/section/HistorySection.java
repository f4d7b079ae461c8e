package io.zitipekko.config.section;

import io.zitipekko.actors.controller.settings.HistorySettings;
import io.zitipekko.transport.text.DayDuration;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The section {@code history} of a controller. */
public final class HistorySection {
    private static final Duration MIN_DURATION = Duration.ofHours(1);
    private static final Duration MAX_DURATION = Duration.ofDays(3650);
    private static final long MIN_SIZE = 16L << 20;
    private static final Pattern SIZE = Pattern.compile("(\\d{1,6}) ?([MG])iB");

    private HistorySection() {}

    public static HistorySettings read(Section root, Path dataDir) {
        Optional<Section> section = root.section("history");
        return new HistorySettings(
                section.flatMap(history -> history.bool("enabled")).orElse(true),
                dataDir.resolve(HistorySettings.FOLDER),
                section.flatMap(history -> history.parsed(
                                "maxAge", "a duration from 1h to 3650d, such as 90d", HistorySection::age))
                        .orElse(HistorySettings.DEFAULT_AGE),
                section.flatMap(history -> history.parsed(
                                "maxSize", "at least 16MiB, such as 500MiB or 4GiB", HistorySection::size))
                        .orElse(HistorySettings.DEFAULT_SIZE),
                section.filter(history -> history.has("maxAge")).isPresent());
    }

    private static Duration age(String text) {
        Duration age = DayDuration.parse(text);
        if (age.compareTo(MIN_DURATION) < 0 || age.compareTo(MAX_DURATION) > 0) {
            throw new IllegalArgumentException("out of range");
        }
        return age;
    }

    private static long size(String text) {
        Matcher size = SIZE.matcher(text);
        long bytes =
                size.matches() ? Long.parseLong(size.group(1)) << (size.group(2).equals("M") ? 20 : 30) : 0;
        if (bytes < MIN_SIZE) {
            throw new IllegalArgumentException("out of range");
        }
        return bytes;
    }
}
