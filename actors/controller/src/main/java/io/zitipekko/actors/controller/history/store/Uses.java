package io.zitipekko.actors.controller.history.store;

import io.zitipekko.actors.controller.history.HistoryPage.Gap;
import io.zitipekko.actors.controller.history.HistoryRecord;
import io.zitipekko.actors.controller.history.RecordedUse;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.BooleanSupplier;

/**
 * The table {@code uses}, which sums up the connections by service and user. Triggers keep it equal to the records, so it
 * needs no new format: an earlier release keeps it up too. Reading it costs the same for any number of records.
 */
final class Uses {
    /** Of one answer, so that it fits in a message. A user counts as two. */
    static final int MAX_PAIRS = 250_000;

    private static final String END = "position + 1000 * coalesce(millis, span, 0)";

    private static final String TABLE = """
            CREATE TABLE uses(service INT NOT NULL, user INT NOT NULL, count INT NOT NULL, last INT NOT NULL,
                PRIMARY KEY(service, user)) WITHOUT ROWID;
            INSERT INTO uses SELECT $ROW FROM records new WHERE $IS_USE $OR_ADD;
            CREATE TRIGGER use_added AFTER INSERT ON records WHEN $IS_USE BEGIN
                INSERT INTO uses VALUES($ROW) $OR_ADD; END;
            -- Most connections end within a minute, and then cost no second write.
            CREATE TRIGGER use_changed AFTER UPDATE OF count, millis, span ON records
                WHEN $IS_USE AND (new.count <> old.count OR coalesce(new.millis, new.span) >= 60000) BEGIN
                UPDATE uses SET count = count + new.count - old.count, last = max(last, $END) WHERE $OF_OLD; END;
            CREATE TRIGGER use_removed AFTER DELETE ON records WHEN old.kind = 0 AND old.result = 0 BEGIN
                UPDATE uses SET count = count - old.count WHERE $OF_OLD;
                DELETE FROM uses WHERE $OF_OLD AND count <= 0; END;
            """.replace(
                    "$IS_USE",
                    "new.kind = 0 AND new.result = 0 AND new.service + ifnull(new.person, new.device) NOT NULL")
            .replace("$ROW", "new.service, ifnull(new.person, new.device), new.count, $END")
            .replace("$END", "new.position + 1000 * coalesce(new.millis, new.span, 0)")
            .replace(
                    "$OR_ADD",
                    "ON CONFLICT DO UPDATE SET count = count + excluded.count, last = max(last, excluded.last)")
            .replace("$OF_OLD", "service = old.service AND user = ifnull(old.person, old.device)");

    private record Pair(long service, long user) {}

    /** The dials of {@code explain} and {@code ping}. The table counts them, but they are no use. */
    private record Trials(long count, long last) {}

    private final Sql sql;
    private final Instant now;
    private final Map<Long, Integer> users = new LinkedHashMap<>();
    private final Map<Long, RecordedUse.OfService> services = new HashMap<>();
    private final Map<Pair, Trials> trials = new HashMap<>();
    private int rows;

    private Uses(Sql sql, Instant now) {
        this.sql = sql;
        this.now = now;
    }

    /** Reads all records if the table is missing, or if it counts failed dials too, as that of 0.5.0 does. */
    static void create(Sql sql) throws SQLException {
        if (sql.number("SELECT 1 FROM sqlite_schema WHERE name = 'use_added' AND sql LIKE '%result <> 1%'")
                .isPresent()) {
            sql.script("DROP TRIGGER use_added; DROP TRIGGER use_changed; DROP TRIGGER use_removed; DROP TABLE uses");
        }
        if (!exists(sql)) {
            sql.script(TABLE);
        }
    }

    private static boolean exists(Sql sql) throws SQLException {
        return sql.number("SELECT 1 FROM sqlite_schema WHERE name = 'uses'").isPresent();
    }

    /**
     * @param ids of services; empty for all
     * @param unwritten gaps that the file does not have yet
     */
    static RecordedUse read(
            Path file, List<String> ids, List<Gap> unwritten, Instant now, Duration maxAge, BooleanSupplier isLate)
            throws SQLException, IOException {
        try (Sql sql = new Sql(file, true)) {
            begin(sql, file, isLate);
            Uses uses = new Uses(sql, now);
            uses.collect(ids);
            List<String> users = new ArrayList<>();
            for (long user : uses.users.keySet()) {
                users.add(id(sql, user));
            }
            return new RecordedUse(
                    since(sql, now, maxAge), users, List.copyOf(uses.services.values()), uses.gaps(unwritten));
        }
    }

    /** Starts to read one state of the file. */
    static void begin(Sql sql, Path file, BooleanSupplier isLate) throws SQLException, IOException {
        sql.interruptWhen(isLate);
        sql.script("BEGIN");
        if (!exists(sql)) {
            throw new IOException("'" + file + "' is still being created or upgraded; try again");
        }
    }

    private void collect(List<String> ids) throws SQLException, IOException {
        Set<Pair> open = Set.copyOf(sql.rows(
                "SELECT service, ifnull(person, device) FROM records INDEXED BY lasting WHERE " + Span.IS_OPEN,
                row -> new Pair(row.getLong(1), row.getLong(2))));
        sql.rows(
                "SELECT service, ifnull(person, device), sum(count), max(" + END
                        + ") FROM (SELECT position FROM facts INDEXED BY trials WHERE " + Destinations.IS_TRIAL
                        + ") CROSS JOIN records USING (position) WHERE result = 0 GROUP BY 1, 2",
                row -> trials.put(
                        new Pair(row.getLong(1), row.getLong(2)), new Trials(row.getLong(3), row.getLong(4))));
        String wanted = ids.isEmpty()
                ? ""
                : " WHERE service IN (SELECT id FROM names WHERE ref IN ("
                        + String.join(",", Collections.nCopies(ids.size(), "?")) + "))";
        sql.rows(
                "SELECT service, user, count, last FROM uses" + wanted + " LIMIT " + (MAX_PAIRS + 1),
                row -> {
                    Pair pair = new Pair(row.getLong(1), row.getLong(2));
                    Trials tried = trials.getOrDefault(pair, new Trials(0, Long.MIN_VALUE));
                    long count = row.getLong(3) - tried.count();
                    if (count > 0) {
                        long last = tried.last() < row.getLong(4) ? row.getLong(4) : lastUse(pair);
                        add(pair, count, open.contains(pair) ? now.getEpochSecond() : last / 1_000_000);
                    }
                    rows++;
                    return true;
                },
                ids.toArray());
        if (rows + 2 * users.size() > MAX_PAIRS) {
            throw new IOException(
                    "it has more than " + MAX_PAIRS + " pairs of user and service; ask for fewer services");
        }
    }

    private void add(Pair pair, long count, long lastSecond) throws SQLException {
        RecordedUse.OfService service = services.get(pair.service());
        if (service == null) {
            service = new RecordedUse.OfService(
                    id(sql, pair.service()), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
            services.put(pair.service(), service);
        }
        service.users().add(users.computeIfAbsent(pair.user(), _ -> users.size()));
        service.counts().add(count);
        service.lastSeconds().add(lastSecond);
    }

    /** Reads the user's records, so it is only for a pair whose latest connection was a trial. */
    private long lastUse(Pair pair) throws SQLException {
        return sql.number(
                        "SELECT ifnull(max(" + END
                                + "), 0) FROM records WHERE (person = ?1 OR person IS NULL AND device = ?1) AND +service = ?2"
                                + " AND kind = 0 AND result = 0 AND NOT EXISTS (SELECT 1 FROM facts WHERE facts.position = records.position AND "
                                + Destinations.IS_TRIAL + ")",
                        pair.user(),
                        pair.service())
                .orElseThrow();
    }

    static String id(Sql sql, long name) throws SQLException {
        return String.join("", sql.rows("SELECT ref FROM names WHERE id = ?", row -> row.getString(1), name));
    }

    /** A controller copies the audit trail from before its history began, so only its own dials and logins show when that was. */
    static Instant since(Sql sql, Instant now, Duration maxAge) throws SQLException {
        long first = sql.number("SELECT coalesce((SELECT position FROM expired WHERE position >= 0),"
                        + " (SELECT position FROM records NOT INDEXED WHERE kind <= 1 ORDER BY position LIMIT 1),"
                        + " (SELECT min(position) FROM records))")
                .orElse(HistoryRecord.positionOf(now));
        return HistoryRecord.timeOf(Math.max(first, HistoryRecord.positionOf(now.minus(maxAge))));
    }

    private Map<String, Instant> gaps(List<Gap> unwritten) throws SQLException {
        Map<String, Instant> gaps = new HashMap<>();
        // A gap with a name but no id has only refusals of unauthenticated callers.
        sql.rows(
                        "SELECT iif(person_id = '', device_id, person_id), max(end) FROM gaps WHERE device_id <> '' OR device = '' GROUP BY 1",
                        row -> Map.entry(row.getString(1), HistoryRecord.timeOf(row.getLong(2))))
                .forEach(gap -> gaps.put(gap.getKey(), gap.getValue()));
        unwritten.forEach(
                gap -> gaps.merge(RecordedUse.ANYBODY, gap.to(), BinaryOperator.maxBy(Comparator.naturalOrder())));
        return gaps;
    }
}
