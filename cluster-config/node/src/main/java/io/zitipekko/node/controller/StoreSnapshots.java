package io.zitipekko.node.controller;

import io.zitipekko.api.http.answer.ApiError;
import io.zitipekko.node.NodeException;
import io.zitipekko.transport.text.Cause;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Copies the data directory when an administrator's client asks. At most once a minute, because each copy takes as much of the
 * disk as the data.
 */
final class StoreSnapshots {
    private static final Duration PAUSE = Duration.ofMinutes(1);
    private static final String DEFAULT = "__DB_DIR__/__DB_FILE__-__DATE__-__TIME__";

    private final Path data;
    private final LongSupplier index;
    private final Clock clock;
    private final AtomicBoolean copying = new AtomicBoolean();
    private volatile @Nullable Instant last;

    /** @param index the newest change of the model */
    StoreSnapshots(Path data, LongSupplier index, Clock clock) {
        this.data = data.toAbsolutePath().normalize();
        this.index = index;
        this.clock = clock;
    }

    /**
     * Copies the data. Blocks.
     *
     * @param path place of the copy, with OpenZiti's placeholders; empty for a new folder beside the data
     * @return the place without placeholders
     */
    String take(String path) {
        // Nobody waits for another caller's copy: waiting callers would occupy the threads for the disk.
        if (!copying.compareAndSet(false, true)) {
            throw tooFrequent();
        }
        try {
            return copy(path);
        } finally {
            copying.set(false);
        }
    }

    private static ApiError tooFrequent() {
        return ApiError.of("RATE_LIMITED", 429, "may snapshot database at most once per minute");
    }

    private String copy(String path) {
        Instant now = clock.instant();
        Instant before = last;
        if (before != null && !now.isBefore(before) && now.isBefore(before.plus(PAUSE))) {
            throw tooFrequent();
        }
        String place = filled(path.isBlank() ? DEFAULT : path);
        try {
            StoreCopy.copy(data, Path.of(place));
        } catch (NodeException | InvalidPathException e) {
            throw ApiError.of("COULD_NOT_VALIDATE", 400, "path: " + Cause.text(e));
        }
        last = now;
        return place;
    }

    private String filled(String path) {
        LocalDateTime now = LocalDateTime.now(clock);
        Map<String, String> values = new LinkedHashMap<>();
        values.put("RAFT_INDEX", Long.toString(index.getAsLong()));
        values.put("DATE", now.format(DateTimeFormatter.ofPattern("yyyyMMdd", Locale.ROOT)));
        values.put("TIME", now.format(DateTimeFormatter.ofPattern("HHmmss", Locale.ROOT)));
        values.put("DB_DIR", String.valueOf(data.getParent()));
        values.put("DB_FILE", String.valueOf(data.getFileName()));
        String filled = path;
        for (Map.Entry<String, String> value : values.entrySet()) {
            filled = filled.replace("__" + value.getKey() + "__", value.getValue());
        }
        for (Map.Entry<String, String> value : values.entrySet()) {
            filled = filled.replace(value.getKey(), value.getValue());
        }
        return filled;
    }
}
