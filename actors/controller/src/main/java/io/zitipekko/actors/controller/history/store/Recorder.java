package io.zitipekko.actors.controller.history.store;

import io.zitipekko.actors.controller.event.AlertEvent;
import io.zitipekko.actors.controller.event.fabric.CircuitEvent;
import io.zitipekko.actors.controller.event.fabric.UsageEvent;
import io.zitipekko.actors.controller.history.HistoryPage.Cause;
import io.zitipekko.actors.controller.history.HistoryPage.Gap;
import io.zitipekko.actors.controller.history.HistoryRecord;
import io.zitipekko.actors.controller.history.HistoryRecord.Kind;
import io.zitipekko.actors.controller.history.HistoryRecordBuilder;
import io.zitipekko.actors.controller.history.Named;
import io.zitipekko.actors.controller.status.CircuitStatus;
import io.zitipekko.transport.retry.LogOnce;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes entries to the file. Within a minute, equal refusals and logins share one record, which counts them. So do an
 * identity's connections after its first {@value #SINGLE_CONNECTIONS}. Grants, requests and changes are never folded or
 * limited. Not thread-safe.
 */
final class Recorder {
    static final int SINGLE_CONNECTIONS = 120;
    /** Different refusals or logins of one account in a minute. */
    static final int DIFFERENT = 60;

    private static final Logger LOG = LoggerFactory.getLogger(Recorder.class);
    private static final int FOLDED_CIRCUITS = 50_000;
    /** More than a router can move in a report's interval. Keeps the sums from overflowing. */
    private static final long MAX_BYTES = 1L << 44;

    private final HistoryFile file;
    private final StoredConnections connections;
    private final Map<String, Allowance> allowances = new HashMap<>();
    /** The file has no ids of folded circuits. Closed ones stay until the next ones need the room, for their bytes. */
    private final Map<String, Folded> open = new Latest<>(FOLDED_CIRCUITS);

    private final Map<String, Folded> closed = new Latest<>(FOLDED_CIRCUITS);
    private final Set<Fold> changed = new HashSet<>();
    private final LogOnce faults = new LogOnce();
    private long minute;
    private long limited;

    /** What an account has used in this minute. */
    private static final class Allowance {
        int singles;
        /** By the record without its position. */
        final Map<HistoryRecord, Fold> folds = new HashMap<>();
    }

    /** A record of several events, with what the file does not have yet. */
    private static final class Fold {
        final long position;
        final String dialer;
        final String service;
        int repeats;

        @Nullable
        Instant end;

        Fold(long position, HistoryRecord record) {
            this.position = position;
            this.dialer = record.device().id();
            this.service = record.service().id();
        }
    }

    private record Folded(Fold fold, String ingress) {}

    Recorder(HistoryFile file) {
        this.file = file;
        this.connections = new StoredConnections(file.sql);
    }

    /** @return how many of them were left out */
    long write(List<Entry> entries) throws SQLException {
        limited = 0;
        for (Entry entry : entries) {
            try {
                write(entry);
            } catch (RuntimeException e) {
                // One strange event must not cost the whole batch.
                limited++;
                file.add(new Gap(entry.at(), entry.at(), Cause.WRITE_FAILED, Named.NONE, 1), Named.NONE);
                if (faults.isDue()) {
                    LOG.warn(
                            "the history cannot record an event of type {}",
                            entry.event().namespace(),
                            e);
                }
            }
        }
        for (Fold fold : changed) {
            file.sql.change("UPDATE records SET count = count + ? WHERE position = ?", fold.repeats, fold.position);
            fold.repeats = 0;
            if (fold.end != null) {
                connections.lasted(fold.position, fold.end);
            }
        }
        changed.clear();
        return limited;
    }

    private void write(Entry entry) throws SQLException {
        long now = entry.at().getEpochSecond() / 60;
        // Threads publish a little out of order. More than that is a step of the clock.
        if (now > minute || now < minute - 1) {
            minute = now;
            allowances.clear();
        }
        if (entry.event() instanceof UsageEvent usage) {
            meter(usage);
        } else if (entry.event() instanceof CircuitEvent circuit && circuit.failureCause() == null) {
            if (circuit.eventType().equals("created")) {
                opened(entry, circuit);
            } else {
                ended(entry, circuit);
            }
        } else {
            HistoryRecord record = new Records(entry).record().build();
            if (record.kind() == Kind.CONNECTION || record.kind() == Kind.LOGIN) {
                foldWithinLimit(entry, record);
            } else {
                file.add(record, entry.account(), "");
            }
        }
    }

    private void opened(Entry entry, CircuitEvent circuit) throws SQLException {
        String id = circuit.circuitId();
        String ingress = circuit.nodes().get(0).value();
        String first = circuit.tags().getOrDefault(CircuitStatus.RESUMES, "");
        if (!first.isEmpty() && resumed(entry, circuit, first, ingress)) {
            return;
        }
        HistoryRecordBuilder record = new Records(entry).record();
        if (!isSingle(entry)) {
            open.put(id, new Folded(fold(entry, record.build()), ingress));
        } else if (first.isEmpty()) {
            file.add(record.connectionId(id).build(), entry.account(), ingress);
        } else {
            long position =
                    file.add(record.connectionId(first).detail("resumed").build(), entry.account(), "");
            connections.resumed(position, id, ingress, entry.at());
        }
    }

    /** @return false if this controller has no record of the connection */
    private boolean resumed(Entry entry, CircuitEvent circuit, String first, String ingress) throws SQLException {
        String dialer = Entry.dialer(circuit);
        String service = Records.serviceId(circuit);
        Folded folded = folded(first);
        if (folded != null
                && folded.fold().dialer.equals(dialer)
                && folded.fold().service.equals(service)) {
            open.put(circuit.circuitId(), new Folded(folded.fold(), ingress));
            return true;
        }
        OptionalLong position = connections.find(first, dialer, service);
        if (position.isPresent()) {
            connections.resumed(position.getAsLong(), circuit.circuitId(), ingress, entry.at());
        }
        return position.isPresent();
    }

    private void ended(Entry entry, CircuitEvent circuit) throws SQLException {
        String id = circuit.circuitId();
        Folded folded = open.remove(id);
        if (folded != null) {
            closed.put(id, folded);
            folded.fold().end = entry.at();
            changed.add(folded.fold());
        } else if (!connections.ended(id, Entry.dialer(circuit), Records.serviceId(circuit), entry.at())) {
            endedWithoutStart(entry, circuit);
        }
    }

    /** Another controller opened it, or its start is in a gap. Today's policies need not be those that allowed it. */
    private void endedWithoutStart(Entry entry, CircuitEvent circuit) throws SQLException {
        String first = circuit.tags().getOrDefault(CircuitStatus.RESUMES, "");
        OptionalLong known = connections.find(first, Entry.dialer(circuit), Records.serviceId(circuit));
        if (known.isPresent()) {
            connections.lasted(known.getAsLong(), entry.at());
            return;
        }
        CircuitEvent.Route route = circuit.route();
        Duration age = route == null || route.duration() == null ? Duration.ZERO : route.duration();
        HistoryRecord record = new Records(entry)
                .record()
                .position(HistoryRecord.positionOf(entry.at().minus(age)))
                .connectionId(first.isEmpty() ? circuit.circuitId() : first)
                .allowedBy(List.of())
                .duration(age)
                .detail("only its end was recorded")
                .build();
        if (isSingle(entry)) {
            file.add(record, entry.account(), "");
        } else {
            leaveOut(entry, record.device(), record.person());
        }
    }

    private void meter(UsageEvent usage) throws SQLException {
        for (UsageEvent.Circuit circuit : usage.circuits()) {
            long sent = bytes(circuit, "ingress.rx");
            long received = bytes(circuit, "ingress.tx");
            if (sent + received > 0) {
                Folded folded = folded(circuit.id());
                OptionalLong position = folded != null && folded.ingress().equals(usage.routerId())
                        ? OptionalLong.of(folded.fold().position)
                        : connections.meteredBy(usage.routerId(), circuit.id());
                if (position.isPresent()) {
                    connections.moved(position.getAsLong(), sent, received);
                }
            }
        }
    }

    private static long bytes(UsageEvent.Circuit circuit, String kind) {
        return Math.max(0, Math.min(circuit.bytes().getOrDefault(kind, 0L), MAX_BYTES));
    }

    private @Nullable Folded folded(String circuit) {
        Folded folded = open.get(circuit);
        return folded == null ? closed.get(circuit) : folded;
    }

    private boolean isSingle(Entry entry) {
        return allowance(entry).singles++ < SINGLE_CONNECTIONS;
    }

    private Allowance allowance(Entry entry) {
        return allowances.computeIfAbsent(entry.account(), account -> new Allowance());
    }

    private void foldWithinLimit(Entry entry, HistoryRecord record) throws SQLException {
        Map<HistoryRecord, Fold> folds = allowance(entry).folds;
        if (folds.size() < DIFFERENT || folds.containsKey(key(record))) {
            fold(entry, record);
        } else if (entry.event() instanceof AlertEvent alert) {
            leaveOut(entry, new Records(entry).router(alert), Named.NONE);
        } else {
            leaveOut(entry, record.device(), record.person());
        }
    }

    private Fold fold(Entry entry, HistoryRecord record) throws SQLException {
        Map<HistoryRecord, Fold> folds = allowance(entry).folds;
        HistoryRecord key = key(record);
        Fold fold = folds.get(key);
        if (fold == null) {
            fold = new Fold(file.add(record, entry.account(), ""), record);
            folds.put(key, fold);
        } else {
            fold.repeats++;
            changed.add(fold);
        }
        return fold;
    }

    private static HistoryRecord key(HistoryRecord record) {
        return HistoryRecordBuilder.builder(record)
                .position(0)
                .detail(Columns.clipped(record.detail()))
                .build();
    }

    private void leaveOut(Entry entry, Named device, Named person) throws SQLException {
        limited++;
        file.add(new Gap(entry.at(), entry.at(), Cause.RATE_LIMIT, Entry.whose(device, person), 1), person);
    }
}
