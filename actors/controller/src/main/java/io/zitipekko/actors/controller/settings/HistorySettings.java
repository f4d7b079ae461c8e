package io.zitipekko.actors.controller.settings;

import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.type.HistoryPeriods;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * The history of one controller.
 *
 * @param maxSize bytes of its file
 * @param ageIsFixed whether the config file has the {@code maxAge}, so that the stored period does not count
 */
public record HistorySettings(boolean isOn, Path folder, Duration maxAge, long maxSize, boolean ageIsFixed) {
    /** In the data directory. */
    public static final String FOLDER = "history";

    public static final Duration DEFAULT_AGE = Duration.ofDays(30);
    public static final long DEFAULT_SIZE = 1L << 30;
    public static final HistorySettings OFF = new HistorySettings(false, Path.of(FOLDER), DEFAULT_AGE, DEFAULT_SIZE);

    public HistorySettings(boolean isOn, Path folder, Duration maxAge, long maxSize) {
        this(isOn, folder, maxAge, maxSize, false);
    }

    /** How long records are kept in this state. */
    public Duration period(Entities entities) {
        return ageIsFixed ? maxAge : HistoryPeriods.of(entities).orElse(maxAge);
    }

    /** For a command that changes a stopped controller's store: it adds to a history, and begins none. */
    public HistorySettings ifBegun() {
        return Files.isDirectory(folder) ? this : OFF;
    }
}
