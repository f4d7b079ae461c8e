package io.zitipekko.actors.controller.history.store;

import io.zitipekko.actors.controller.history.HistoryPage;
import io.zitipekko.actors.controller.history.HistoryPage.Cause;
import io.zitipekko.actors.controller.history.HistoryPage.Gap;
import io.zitipekko.actors.controller.history.HistoryQuery;
import io.zitipekko.actors.controller.history.HistoryRecord;
import io.zitipekko.actors.controller.history.HistoryRecord.Kind;
import io.zitipekko.actors.controller.history.HistoryRecord.Result;
import io.zitipekko.actors.controller.history.Named;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Answers one query from the file, on a connection of its own. The writer goes on meanwhile. */
final class HistoryReader {
    private static final int MAX_GAPS = 100;
    private static final List<Kind> KINDS = List.of(Kind.values());
    private static final List<Result> RESULTS = List.of(Result.values());
    private static final List<Cause> CAUSES = List.of(Cause.values());

    private final Sql sql;
    private final HistoryQuery query;
    private final long since;
    private final long until;

    private HistoryReader(Sql sql, HistoryQuery query) {
        this.sql = sql;
        this.query = query;
        this.since = query.since() == null ? 0 : HistoryRecord.positionOf(query.since());
        this.until = query.until() == null ? Long.MAX_VALUE : HistoryRecord.positionOf(query.until());
    }

    /** @param unwritten gaps that the file does not have yet */
    static HistoryPage answer(Path file, HistoryQuery query, List<Gap> unwritten, BooleanSupplier isLate)
            throws SQLException, IOException {
        try (Sql sql = new Sql(file, true)) {
            sql.interruptWhen(isLate);
            sql.script("BEGIN");
            if (sql.number("PRAGMA user_version").orElseThrow() == 0) {
                // The tables come with the first commit.
                throw new IOException("'" + file + "' is still being created; try again");
            }
            HistoryReader reader = new HistoryReader(sql, query);
            List<HistoryRecord> records = reader.records();
            OptionalLong oldest = sql.number("SELECT min(position) FROM records");
            return new HistoryPage(
                    records.subList(0, Math.min(records.size(), query.limit())),
                    records.size() > query.limit(),
                    reader.gaps(unwritten),
                    oldest.isPresent() ? HistoryRecord.timeOf(oldest.getAsLong()) : null);
        }
    }

    private List<HistoryRecord> records() throws SQLException {
        StringBuilder where = new StringBuilder("position >= ? AND position < ?");
        List<@Nullable Object> values = new ArrayList<>();
        values.add(since);
        values.add(query.before() == null ? until : Math.min(until, query.before()));
        matching("person", query.person(), where, values);
        matching("device", query.device(), where, values);
        matching("service", query.service(), where, values);
        where.append(oneOf("kind", query.kinds())).append(oneOf("result", query.results()));
        if (!query.connections().isEmpty()) {
            String marks =
                    String.join(",", Collections.nCopies(query.connections().size(), "?"));
            where.append(" AND hash IN (" + marks + ") AND connection IN (" + marks + ")");
            query.connections().forEach(id -> values.add(Columns.hashOfCircuit(id)));
            query.connections().forEach(id -> values.add(Columns.ofCircuit(id)));
        }
        if (wantsOnlyRare()) {
            where.append(" AND (kind <> 0 OR result <> 0)");
        }
        values.add(query.limit() + 1);
        return sql.rows(
                "SELECT position, kind, result, p.ref, p.name, d.ref, d.name, s.ref, s.name, h.ref, h.name, a.ref,"
                        + " connection, millis, sent, received, verified, count, detail"
                        + " FROM (SELECT * FROM records " + index() + " WHERE " + where
                        + " ORDER BY position DESC LIMIT ?)"
                        + " LEFT JOIN names p ON p.id = person LEFT JOIN names d ON d.id = device"
                        + " LEFT JOIN names s ON s.id = service LEFT JOIN names h ON h.id = host"
                        + " LEFT JOIN names a ON a.id = permits ORDER BY position DESC",
                HistoryReader::record,
                values.toArray());
    }

    /** The narrowest one. SQLite has no statistics here to choose by. */
    private String index() {
        if (!query.connections().isEmpty()) {
            return "INDEXED BY by_connection";
        }
        if (query.device() != null || query.person() != null) {
            return query.device() != null ? "INDEXED BY by_device" : "INDEXED BY by_person";
        }
        if (wantsOnlyRare()) {
            return "INDEXED BY rare";
        }
        return query.service() != null ? "INDEXED BY by_service" : "NOT INDEXED";
    }

    /** Whether it leaves out successful dials, which are nearly all records. */
    private boolean wantsOnlyRare() {
        return (!query.kinds().isEmpty() && !query.kinds().contains(Kind.CONNECTION))
                || (!query.results().isEmpty() && !query.results().contains(Result.OK));
    }

    private static void matching(
            String column, @Nullable Named named, StringBuilder where, List<@Nullable Object> values) {
        if (named != null) {
            where.append(" AND " + column + " IN (SELECT id FROM names WHERE ref = ? OR name = ?)");
            bind(named, values);
        }
    }

    /** Null equals nothing. */
    private static void bind(Named named, List<@Nullable Object> values) {
        values.add(named.id().isEmpty() ? null : named.id());
        values.add(named.name().isEmpty() ? null : Columns.clipped(named.name()));
    }

    private static String oneOf(String column, Set<? extends Enum<?>> wanted) {
        return wanted.isEmpty()
                ? ""
                : wanted.stream()
                        .map(one -> Integer.toString(one.ordinal()))
                        .collect(Collectors.joining(",", " AND " + column + " IN (", ")"));
    }

    private static HistoryRecord record(ResultSet row) throws SQLException {
        Long millis = Sql.number(row, 14);
        return new HistoryRecord(
                row.getLong(1),
                KINDS.get(row.getInt(2)),
                RESULTS.get(row.getInt(3)),
                named(row, 4),
                named(row, 6),
                named(row, 8),
                named(row, 10),
                Columns.toPermits(row.getString(12)),
                Columns.toCircuit(row.getObject(13)),
                millis == null ? null : Duration.ofMillis(millis),
                Sql.number(row, 15),
                Sql.number(row, 16),
                row.getBoolean(17),
                row.getInt(18),
                row.getString(19));
    }

    /** From this column and the next. */
    static Named named(ResultSet row, int column) throws SQLException {
        String id = row.getString(column);
        return id == null ? Named.NONE : new Named(id, row.getString(column + 1));
    }

    /** Everybody's gaps come first, so that those of single devices cannot crowd them out. */
    private List<Gap> gaps(List<Gap> unwritten) throws SQLException {
        StringBuilder whose = new StringBuilder("1");
        List<@Nullable Object> values = new ArrayList<>(List.of(since, until));
        if (query.person() != null) {
            whose.append(" AND (person_id = ? OR person = ?)");
            bind(query.person(), values);
        }
        if (query.device() != null) {
            whose.append(" AND (device_id = ? OR device = ?)");
            bind(query.device(), values);
        }
        List<Gap> written = sql.rows(
                "SELECT start, end, cause, device_id, device, lost, device_id = '' AND device = '' AS anybody FROM gaps"
                        + " WHERE end >= ? AND start < ? AND (anybody OR " + whose + ")"
                        + " ORDER BY anybody DESC, end DESC LIMIT " + MAX_GAPS,
                row -> new Gap(
                        HistoryRecord.timeOf(row.getLong(1)),
                        HistoryRecord.timeOf(row.getLong(2)),
                        CAUSES.get(row.getInt(3)),
                        named(row, 4),
                        row.getLong(6)),
                values.toArray());
        return Stream.concat(
                        unwritten.stream()
                                .filter(gap -> HistoryRecord.positionOf(gap.to()) >= since
                                        && HistoryRecord.positionOf(gap.from()) < until),
                        written.stream())
                .limit(MAX_GAPS)
                .sorted(Comparator.comparing(Gap::to).reversed())
                .toList();
    }
}
