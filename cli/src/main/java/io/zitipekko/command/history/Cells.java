package io.zitipekko.command.history;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.command.ByteText;
import io.zitipekko.command.Table.Column;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** The columns of the history: short ones for people, and exact ones for CSV. */
final class Cells {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ssXXX", Locale.ROOT);

    static final List<Column<JsonNode>> TABLE = List.of(
            new Column<>("TIME", record -> time(record.path("at"))),
            plain("KIND", "kind"),
            new Column<>("RESULT", Cells::result),
            named("PERSON", "person"),
            named("DEVICE", "device"),
            named("SERVICE", "service"),
            new Column<>("DURATION", record -> duration(record.path("durationMillis"))),
            new Column<>("SENT", record -> ByteText.of(record.path("bytesSent"))),
            new Column<>("RECEIVED", record -> ByteText.of(record.path("bytesReceived"))),
            new Column<>("DETAIL", Cells::detail));

    static final List<Column<JsonNode>> CSV = List.of(
            plain("TIME", "at"),
            plain("KIND", "kind"),
            plain("RESULT", "result"),
            plain("COUNT", "count"),
            named("PERSON", "person"),
            named("DEVICE", "device"),
            named("SERVICE", "service"),
            named("HOST", "host"),
            new Column<>("POLICIES", record -> permits(record, "policy", Cells::name)),
            new Column<>("GRANTS", record -> permits(record, "grant", Cells::grant)),
            plain("DURATION_MS", "durationMillis"),
            plain("BYTES_SENT", "bytesSent"),
            plain("BYTES_RECEIVED", "bytesReceived"),
            new Column<>("VERIFIED", Cells::verified),
            plain("DETAIL", "detail"),
            plain("CONNECTION_ID", "connectionId"),
            id("PERSON_ID", "person"),
            id("DEVICE_ID", "device"),
            id("SERVICE_ID", "service"),
            plain("ACTION_ID", "actionId"),
            plain("ADDRESS", "address"),
            plain("BYTES_DIRECT", "bytesDirect"));

    private Cells() {}

    private static Column<JsonNode> plain(String head, String field) {
        return new Column<>(head, record -> record.path(field).asText(""));
    }

    private static Column<JsonNode> named(String head, String field) {
        return new Column<>(head, record -> name(record.path(field)));
    }

    private static Column<JsonNode> id(String head, String field) {
        return new Column<>(head, record -> record.path(field).path("id").asText());
    }

    /** Its id if it was already deleted at the time of the record. */
    static String name(JsonNode entity) {
        String name = entity.path("name").asText();
        return name.isEmpty() ? entity.path("id").asText() : name;
    }

    /** In this machine's zone, with its offset. */
    static String time(JsonNode time) {
        return TIME.format(Instant.parse(time.asText()).atZone(ZoneId.systemDefault()));
    }

    private static String result(JsonNode record) {
        int count = record.path("count").asInt();
        return record.path("result").asText() + (count > 1 ? " x" + count : "");
    }

    private static String verified(JsonNode record) {
        if (!record.path("kind").asText().equals("connection")
                || !record.path("result").asText().equals("ok")) {
            return "";
        }
        return record.path("verified").asBoolean() ? "yes" : "no";
    }

    private static String detail(JsonNode record) {
        String detail = record.path("detail").asText();
        String address = record.path("address").asText();
        return Stream.of(
                        permits(record, "policy", policy -> "policy " + name(policy)),
                        permits(record, "grant", grant -> "grant " + grant(grant)),
                        record.path("host").isObject() ? "host " + name(record.path("host")) : "",
                        verified(record).equals("yes") ? "verified" : "",
                        record.path("bytesDirect").asLong() > 0
                                ? ByteText.of(record.path("bytesDirect")) + " direct"
                                : "",
                        detail,
                        // Not anywhere in the detail, because a name could then hide the real address.
                        address.isEmpty() || detail.endsWith(" from " + address) ? "" : "from " + address)
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(", "));
    }

    private static String grant(JsonNode grant) {
        String reason = grant.path("reason").asText();
        return grant.path("id").asText() + (reason.isEmpty() ? "" : " (" + reason + ")");
    }

    private static String permits(JsonNode record, String type, Function<JsonNode, String> text) {
        return StreamSupport.stream(record.path("allowedBy").spliterator(), false)
                .filter(permit -> permit.path("type").asText().equals(type))
                .map(text)
                .collect(Collectors.joining(", "));
    }

    private static String duration(JsonNode millis) {
        if (!millis.isNumber()) {
            return "";
        }
        Duration time = Duration.ofMillis(millis.asLong());
        if (time.toHours() > 0) {
            return time.toHours() + "h" + time.toMinutesPart() + "m";
        }
        if (time.toMinutes() > 0) {
            return time.toMinutes() + "m" + time.toSecondsPart() + "s";
        }
        return time.toSeconds() > 0 ? time.toSeconds() + "s" : time.toMillis() + "ms";
    }
}
