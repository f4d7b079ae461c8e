package io.zitipekko.actors.controller.history.store;

import io.zitipekko.actors.controller.history.HistoryRecord;
import io.zitipekko.actors.controller.history.RecordedDestinations;
import io.zitipekko.bodies.destination.Destination;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** Reads the sums of {@link Destinations} for one service. Trials are no use. Its cost depends on their number, but not on that of other records. */
final class DestinationUses {
    /** About the bytes of one answer, so that it fits in a message. */
    private static final int MAX_BYTES = 4 << 20;

    private static final int BYTES_OF_NAME = 80;
    private static final int BYTES_OF_PAIR = 12;
    private static final String OF_SERVICE = "service IN (SELECT id FROM names WHERE ref = ?)";

    private record Pair(long user, long count, long last) {}

    private final Sql sql;
    private final RecordedDestinations.Query query;
    private final long now;
    private final Map<Long, Integer> users = new LinkedHashMap<>();
    private final Map<Destination, Set<Long>> open = new HashMap<>();
    /** By user. The sums include them, because an earlier release keeps those up too. */
    private final Map<Destination, Map<Long, Long>> trials = new HashMap<>();

    private DestinationUses(Sql sql, RecordedDestinations.Query query, Instant now) {
        this.sql = sql;
        this.query = query;
        this.now = HistoryRecord.positionOf(now);
    }

    static RecordedDestinations read(Path file, RecordedDestinations.Query query, Instant now, BooleanSupplier isLate)
            throws SQLException, IOException {
        try (Sql sql = new Sql(file, true)) {
            Uses.begin(sql, file, isLate);
            return new DestinationUses(sql, query, now).read();
        }
    }

    private RecordedDestinations read() throws SQLException {
        sql.rows(
                "SELECT address, port, udp, ifnull(person, device) FROM (SELECT * FROM records INDEXED BY lasting WHERE "
                        + Span.IS_OPEN + ") CROSS JOIN destinations USING (position) WHERE " + OF_SERVICE,
                row -> open.computeIfAbsent(Destinations.read(row, 1), _ -> new HashSet<>())
                        .add(row.getLong(4)),
                query.service());
        sql.rows(
                "SELECT address, port, udp, ifnull(person, device), count FROM (SELECT position FROM facts INDEXED BY trials WHERE "
                        + Destinations.IS_TRIAL
                        + ") CROSS JOIN records USING (position) CROSS JOIN destinations USING (position) WHERE "
                        + OF_SERVICE,
                row -> trials.computeIfAbsent(Destinations.read(row, 1), _ -> new HashMap<>())
                        .merge(row.getLong(4), row.getLong(5), Long::sum),
                query.service());
        int most = Math.min(query.most(), RecordedDestinations.MAX_COUNT);
        List<Destination> busiest = sql.rows(
                "SELECT address, port, udp FROM destination_uses WHERE " + OF_SERVICE + " AND port <> "
                        + Destination.RESOLVER.port() + " GROUP BY 1, 2, 3 ORDER BY sum(count) DESC LIMIT ?",
                row -> Destinations.read(row, 1),
                query.service(),
                most + 1);
        List<RecordedDestinations.OfDestination> found = new ArrayList<>();
        int taken = 0;
        for (long bytes = 0;
                taken < Math.min(most, busiest.size()) && bytes + (long) users.size() * BYTES_OF_NAME < MAX_BYTES;
                taken++) {
            RecordedDestinations.OfDestination used = of(busiest.get(taken));
            if (!used.users().isEmpty()) {
                found.add(used);
                bytes += BYTES_OF_NAME
                        + used.destination().host().length()
                        + (long) BYTES_OF_PAIR * used.users().size();
            }
        }
        List<String> ids = new ArrayList<>();
        for (long user : users.keySet()) {
            ids.add(Uses.id(sql, user));
        }
        return new RecordedDestinations(ids, found, taken < busiest.size(), sum("uses") - sum("destination_uses"));
    }

    private RecordedDestinations.OfDestination of(Destination destination) throws SQLException {
        Set<Long> connected = open.getOrDefault(destination, Set.of());
        Map<Long, Long> tried = trials.getOrDefault(destination, Map.of());
        // The history does not note the end of a connection of less than a minute.
        long since = HistoryRecord.positionOf(query.since().minusSeconds(60));
        List<Pair> pairs = sql
                .rows(
                        "SELECT user, count, last FROM destination_uses WHERE " + OF_SERVICE
                                + " AND address = ? AND port = ? AND udp = ?",
                        row -> new Pair(
                                row.getLong(1),
                                row.getLong(2) - tried.getOrDefault(row.getLong(1), 0L),
                                connected.contains(row.getLong(1)) ? now : row.getLong(3)),
                        query.service(),
                        Destinations.address(destination),
                        destination.port(),
                        Destinations.udp(destination.protocol()))
                .stream()
                .filter(pair -> pair.count() > 0 && pair.last() >= since)
                .toList();
        return new RecordedDestinations.OfDestination(
                destination,
                pairs.stream()
                        .map(pair -> users.computeIfAbsent(pair.user(), _ -> users.size()))
                        .toList(),
                pairs.stream().map(Pair::count).toList(),
                pairs.stream().mapToLong(Pair::last).max().orElse(0) / 1_000_000);
    }

    private long sum(String table) throws SQLException {
        return sql.number("SELECT ifnull(sum(count), 0) FROM " + table + " WHERE " + OF_SERVICE, query.service())
                .orElseThrow();
    }
}
