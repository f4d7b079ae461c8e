package io.zitipekko.command.history;

import io.zitipekko.bodies.HistoryRecordBody;
import io.zitipekko.bodies.HistoryRecordBody.Permit;
import io.zitipekko.bodies.NamedBody;
import io.zitipekko.bodies.json.DateText;
import io.zitipekko.command.Table.Column;
import io.zitipekko.terminal.ByteText;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The columns of the history: short ones for people, and exact ones for CSV. */
final class Cells {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ssXXX", Locale.ROOT);

    static final List<Column<HistoryRecordBody>> TABLE = List.of(
            new Column<>("TIME", record -> time(record.at())),
            plain("KIND", HistoryRecordBody::kind),
            new Column<>("RESULT", record -> record.result() + (record.count() > 1 ? " x" + record.count() : "")),
            named("PERSON", HistoryRecordBody::person),
            named("DEVICE", HistoryRecordBody::device),
            named("SERVICE", HistoryRecordBody::service),
            new Column<>("DURATION", record -> duration(record.durationMillis())),
            new Column<>("SENT", record -> bytes(record.bytesSent())),
            new Column<>("RECEIVED", record -> bytes(record.bytesReceived())),
            new Column<>("DETAIL", Cells::detail));

    static final List<Column<HistoryRecordBody>> CSV = List.of(
            new Column<>("TIME", record -> DateText.of(record.at())),
            plain("KIND", HistoryRecordBody::kind),
            plain("RESULT", HistoryRecordBody::result),
            plain("COUNT", HistoryRecordBody::count),
            named("PERSON", HistoryRecordBody::person),
            named("DEVICE", HistoryRecordBody::device),
            named("SERVICE", HistoryRecordBody::service),
            named("HOST", HistoryRecordBody::host),
            new Column<>("POLICIES", record -> permits(record, "policy", Cells::policy)),
            new Column<>("GRANTS", record -> permits(record, "grant", Cells::grant)),
            plain("DURATION_MS", HistoryRecordBody::durationMillis),
            plain("BYTES_SENT", HistoryRecordBody::bytesSent),
            plain("BYTES_RECEIVED", HistoryRecordBody::bytesReceived),
            new Column<>("VERIFIED", Cells::verified),
            plain("DETAIL", HistoryRecordBody::detail),
            plain("CONNECTION_ID", HistoryRecordBody::connectionId),
            id("PERSON_ID", HistoryRecordBody::person),
            id("DEVICE_ID", HistoryRecordBody::device),
            id("SERVICE_ID", HistoryRecordBody::service),
            plain("ACTION_ID", HistoryRecordBody::actionId),
            plain("ADDRESS", HistoryRecordBody::address),
            plain("BYTES_DIRECT", HistoryRecordBody::bytesDirect),
            plain("DESTINATION", HistoryRecordBody::destination));

    private Cells() {}

    private static Column<HistoryRecordBody> plain(String head, Function<HistoryRecordBody, @Nullable Object> field) {
        return new Column<>(head, record -> Objects.toString(field.apply(record), ""));
    }

    private static Column<HistoryRecordBody> named(
            String head, Function<HistoryRecordBody, @Nullable NamedBody> field) {
        return new Column<>(head, record -> name(field.apply(record)));
    }

    private static Column<HistoryRecordBody> id(String head, Function<HistoryRecordBody, @Nullable NamedBody> field) {
        return new Column<>(
                head,
                record -> Optional.of(record).map(field).map(NamedBody::id).orElse(""));
    }

    /** Its id if it was already deleted at the time of the record. */
    static String name(@Nullable NamedBody entity) {
        return entity == null ? "" : entity.name().isEmpty() ? entity.id() : entity.name();
    }

    /** In this machine's zone, with its offset. */
    static String time(Instant time) {
        return TIME.format(time.atZone(ZoneId.systemDefault()));
    }

    private static String bytes(@Nullable Long count) {
        return count == null ? "" : ByteText.of(count);
    }

    private static String verified(HistoryRecordBody record) {
        if (!record.kind().equals("connection") || !record.result().equals("ok")) {
            return "";
        }
        return record.verified() ? "yes" : "no";
    }

    private static String detail(HistoryRecordBody record) {
        String detail = record.detail();
        String address = record.address();
        return Stream.of(
                        record.destination().isEmpty() ? "" : "to " + record.destination(),
                        permits(record, "policy", policy -> "policy " + policy(policy)),
                        permits(record, "grant", grant -> "grant " + grant(grant)),
                        record.host() != null ? "host " + name(record.host()) : "",
                        verified(record).equals("yes") ? "verified" : "",
                        record.bytesDirect() > 0 ? ByteText.of(record.bytesDirect()) + " direct" : "",
                        detail,
                        address.isEmpty() ? "" : "from " + address)
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(", "));
    }

    private static String policy(Permit policy) {
        return policy.name().isEmpty() ? policy.id() : policy.name();
    }

    private static String grant(Permit grant) {
        return grant.id() + (grant.reason().isEmpty() ? "" : " (" + grant.reason() + ")");
    }

    private static String permits(HistoryRecordBody record, String type, Function<Permit, String> text) {
        return record.allowedBy().stream()
                .filter(permit -> permit.type().equals(type))
                .map(text)
                .collect(Collectors.joining(", "));
    }

    private static String duration(@Nullable Long millis) {
        if (millis == null) {
            return "";
        }
        Duration time = Duration.ofMillis(millis);
        if (time.toHours() > 0) {
            return time.toHours() + "h" + time.toMinutesPart() + "m";
        }
        if (time.toMinutes() > 0) {
            return time.toMinutes() + "m" + time.toSecondsPart() + "s";
        }
        return time.toSeconds() > 0 ? time.toSeconds() + "s" : time.toMillis() + "ms";
    }
}
