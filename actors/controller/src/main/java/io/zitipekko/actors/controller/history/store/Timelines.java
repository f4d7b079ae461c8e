package io.zitipekko.actors.controller.history.store;

import io.zitipekko.actors.controller.history.HistoryPage.Cause;
import io.zitipekko.actors.controller.history.HistoryPage.Gap;
import io.zitipekko.actors.controller.history.HistoryRecord;
import io.zitipekko.actors.controller.history.Timeline;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Counts connections by the hour. It reads only the newest records of an index, so a busy service cannot hold up a reader. */
final class Timelines {
    static final int MAX_RECORDS = 200_000;

    private static final long HOUR = Duration.ofHours(1).toNanos() / 1000;

    /** A connection that has moved here was counted where it began. */
    private static final String BEGAN_HERE =
            "kind = 0 AND detail NOT LIKE '%resumed' AND detail NOT LIKE '%only its end was recorded'";

    private record Hour(int number, long records, long opened, long failed) {}

    private final Sql sql;
    private final long from;
    private final List<Long> opened = new ArrayList<>(Collections.nCopies(Timeline.HOURS, 0L));
    private final List<Long> failed = new ArrayList<>(opened);
    private final List<String> missing = new ArrayList<>();

    private Timelines(Sql sql, long from) {
        this.sql = sql;
        this.from = from;
    }

    /** @param unwritten gaps that the file does not have yet */
    static Timeline read(
            Path file, Timeline.Query query, List<Gap> unwritten, Instant now, Duration maxAge, BooleanSupplier isLate)
            throws SQLException, IOException {
        try (Sql sql = new Sql(file, true)) {
            Uses.begin(sql, file, isLate);
            Timelines counts = new Timelines(sql, HistoryRecord.positionOf(query.from()));
            counts.add("person", List.of(query.person()), "");
            counts.add("device", List.of(query.device()), "");
            counts.add("service", query.services(), query.device());
            if (!unwritten.isEmpty() || counts.hasGap(query)) {
                counts.missing.add("its history has gaps in this period");
            }
            return new Timeline(Uses.since(sql, now, maxAge), counts.opened, counts.failed, counts.missing);
        }
    }

    /** @param host empty for any. Its connections to itself are counted among those from it */
    private void add(String column, List<String> ids, String host) throws SQLException {
        if (ids.stream().allMatch(String::isEmpty)) {
            return;
        }
        List<Hour> hours = sql.rows(
                "SELECT (position - " + from + ") / " + HOUR
                        + ", count(*), total(wanted * (result = 0)), total(wanted * (result <> 0))"
                        + " FROM (SELECT position, result, iif(" + BEGAN_HERE
                        + " AND (?1 = '' OR host IS NOT device AND host IN (SELECT id FROM names WHERE ref = ?1)), count, 0) AS wanted"
                        + " FROM records INDEXED BY by_" + column + " WHERE " + column
                        + " IN (SELECT id FROM names WHERE ref IN ("
                        + String.join(",", Collections.nCopies(ids.size(), "?"))
                        + ")) AND position >= " + from + " AND position < " + (from + Timeline.HOURS * HOUR)
                        + " ORDER BY position DESC LIMIT " + MAX_RECORDS + ") GROUP BY 1",
                row -> new Hour(row.getInt(1), row.getLong(2), row.getLong(3), row.getLong(4)),
                Stream.concat(Stream.of(host), ids.stream()).toArray());
        for (Hour hour : hours) {
            opened.set(hour.number(), opened.get(hour.number()) + hour.opened());
            failed.set(hour.number(), failed.get(hour.number()) + hour.failed());
        }
        if (hours.stream().mapToLong(Hour::records).sum() == MAX_RECORDS) {
            missing.add("only the newest " + MAX_RECORDS + " records are counted");
        }
    }

    /** A controller that was stopped has opened no connection meanwhile. */
    private boolean hasGap(Timeline.Query query) throws SQLException {
        return sql.number(
                        "SELECT 1 FROM gaps WHERE end >= ? AND cause <> ? AND iif(device_id = '', device = '',"
                                + " ? OR device_id = ? OR person_id = nullif(?, ''))",
                        from,
                        Cause.STOPPED.ordinal(),
                        query.services().size(),
                        query.device(),
                        query.person())
                .isPresent();
    }
}
