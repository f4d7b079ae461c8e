package io.zitipekko.actors.controller.history.query;

import io.zitipekko.actors.controller.history.HistoryRecord;
import io.zitipekko.actors.controller.history.HistoryRecordBuilder;
import io.zitipekko.actors.controller.history.fact.Fact;
import io.zitipekko.actors.controller.history.fact.StoredFact;
import io.zitipekko.actors.controller.status.CircuitStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes one record of a connection that several controllers have recorded, after a failover or a resume, and of the copies of
 * an event.
 */
final class ConnectionParts {
    /** The two records of an adopted circuit start at the beginning and at the end of its dial. */
    private static final Duration DIAL_TIMEOUT = Duration.ofSeconds(10);

    /** A record, and the controller that has it. */
    record Part(String controller, HistoryRecord record) {
        static final Comparator<Part> OLDEST_FIRST =
                Comparator.comparingLong(Part::position).thenComparing(Part::controller);

        static Stream<Part> of(List<Share> shares) {
            return shares.stream()
                    .flatMap(share ->
                            share.page().records().stream().map(record -> new Part(share.controller(), record)));
        }

        long position() {
            return record.position();
        }

        /**
         * Leaves out the later copies of each event. A controller that was cut off has recorded it too late. A copy of
         * an earlier release comes last, because it says less.
         */
        static Stream<Part> firstCopies(Stream<Part> parts) {
            Set<String> seen = new HashSet<>();
            return parts
                    .sorted(Comparator.<Part, Boolean>comparing(
                                    part -> part.record().action().id().isEmpty())
                            .thenComparing(part -> part.record().fact().equals(StoredFact.NONE))
                            .thenComparing(OLDEST_FIRST))
                    .filter(part -> !part.isOfEvent() || seen.add(part.record().eventId()))
                    .toList()
                    .stream();
        }

        boolean isOfEvent() {
            return !record.eventId().isEmpty();
        }

        /** Whether other controllers may have more of it. A refused resume is a record of its own. */
        boolean isOfConnection() {
            return record.result() == HistoryRecord.Result.OK
                    && record.kind() == HistoryRecord.Kind.CONNECTION
                    && !record.connectionId().isEmpty();
        }
    }

    /** The dialer names the connection that it resumes. So the id alone would let it hide in another's record. */
    private record Connection(String id, String device, String service) {
        static Connection of(Part part) {
            HistoryRecord record = part.record();
            return new Connection(
                    record.connectionId(),
                    record.device().id(),
                    record.service().id());
        }

        static Connection of(CircuitStatus resumed) {
            return new Connection(
                    resumed.tags().getOrDefault(CircuitStatus.RESUMES, ""),
                    resumed.tags().getOrDefault("clientId", resumed.clientId()),
                    resumed.serviceId().value());
        }
    }

    private record Place(String controller, long position) {

        static Place of(Part part) {
            return new Place(part.controller(), part.position());
        }
    }

    private final Map<Connection, List<Part>> parts;
    private final Map<Connection, List<Part>> selected;
    private final Set<Place> firstCopies;
    private final Set<Connection> open;

    /**
     * Both may have a part twice; the first counts.
     *
     * @param selected the parts that overlap the query's period
     * @param circuits the open circuits of all controllers. The parts do not show that a connection has come back to an earlier controller
     */
    ConnectionParts(List<Part> known, Stream<Part> selected, List<CircuitStatus> circuits) {
        this.open = circuits.stream()
                .filter(circuit -> circuit.tags().containsKey(CircuitStatus.RESUMES))
                .map(Connection::of)
                .collect(Collectors.toSet());
        this.firstCopies = Part.firstCopies(known.stream()).map(Place::of).collect(Collectors.toSet());
        this.parts = byConnection(known.stream());
        this.selected = byConnection(selected);
    }

    private static Map<Connection, List<Part>> byConnection(Stream<Part> parts) {
        return parts
                .filter(Part::isOfConnection)
                .collect(Collectors.toMap(Place::of, Function.identity(), (first, _) -> first))
                .values()
                .stream()
                .sorted(Part.OLDEST_FIRST)
                .collect(Collectors.groupingBy(Connection::of));
    }

    /** The whole connection for its first selected part, and nothing for a later one. Other records stay as they are. */
    Stream<HistoryRecord> whole(Part part) {
        if (!firstCopies.contains(Place.of(part))) {
            return Stream.empty();
        }
        List<Part> all = part.isOfConnection() ? parts.getOrDefault(Connection.of(part), List.of()) : List.of();
        if (all.size() < 2) {
            return Stream.of(part.record());
        }
        return Part.OLDEST_FIRST.compare(
                                selected.getOrDefault(Connection.of(part), all).getFirst(), part)
                        == 0
                ? Stream.of(joined(all.stream().map(Part::record).toList(), open.contains(Connection.of(part))))
                : Stream.empty();
    }

    private static HistoryRecord joined(List<HistoryRecord> parts, boolean isOpen) {
        HistoryRecord dial =
                parts.stream().filter(part -> !isAdopted(part)).findFirst().orElse(parts.getFirst());
        Duration duration = isOpen ? null : duration(parts);
        HistoryRecordBuilder whole = HistoryRecordBuilder.builder(dial);
        // A controller that has missed the end of its part, as in a crash, has also missed the last bytes.
        if (duration != null && parts.stream().anyMatch(part -> part.duration() == null)) {
            whole.detail(dial.detail() + (dial.detail().isEmpty() ? "" : ", ") + "some bytes may be missing")
                    .fact(dial.detail().isEmpty() ? StoredFact.of(new Fact.Connected("")) : dial.fact());
        }
        return whole.position(parts.getFirst().position())
                .allowedBy(parts.stream()
                        .flatMap(part -> part.allowedBy().stream())
                        .distinct()
                        .toList())
                .duration(duration)
                .endUnknown(!isOpen && duration == null && parts.getLast().endUnknown())
                .sent(sum(parts, HistoryRecord::sent))
                .received(sum(parts, HistoryRecord::received))
                .direct(parts.stream().mapToLong(HistoryRecord::direct).sum())
                .build();
    }

    /** Its controller saw only the end of a circuit, so its start is near that of another part, on either side. */
    private static boolean isAdopted(HistoryRecord part) {
        return part.allowedBy().isEmpty() && part.duration() != null;
    }

    /** Null unless a controller has seen the end of the last circuit. */
    private static @Nullable Duration duration(List<HistoryRecord> parts) {
        HistoryRecord last = parts.getLast();
        HistoryRecord before = parts.get(parts.size() - 2);
        boolean adoptedLast =
                isAdopted(before) && Duration.between(before.at(), last.at()).compareTo(DIAL_TIMEOUT) < 0;
        if (last.duration() == null && !adoptedLast) {
            return null;
        }
        Instant end = parts.stream()
                .flatMap(part -> Stream.ofNullable(part.duration()).map(part.at()::plus))
                .max(Comparator.naturalOrder())
                .orElseThrow();
        return Duration.between(parts.getFirst().at(), end);
    }

    private static @Nullable Long sum(List<HistoryRecord> parts, Function<HistoryRecord, @Nullable Long> bytes) {
        return parts.stream()
                .map(bytes)
                .filter(Objects::nonNull)
                .reduce(Long::sum)
                .orElse(null);
    }
}
