package io.zitipekko.actors.controller.event.output;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.controller.event.fabric.OutageEvent;
import io.zitipekko.transport.refusal.PlainText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An event as a message for people.
 *
 * @param title has only our own words, as have the link and the commands
 * @param subject for a notification: the id of an access request, or the name of what is down. It has no character that a chat parses
 * @param lines have whatever users can choose, so a chat must show them as plain text. None can imitate a second line
 */
record ChatMessage(String title, String subject, List<String> lines, Optional<Link> link, List<String> commands) {
    private static final Pattern ID = Pattern.compile("[A-Za-z0-9][A-Za-z0-9-]{0,63}");
    private static final Set<String> ENVELOPE =
            Set.of("namespace", "event_type", "eventType", "event_src_id", "timestamp");
    private static final int MAX_LINES = 40;
    private static final int MAX_NAME_LENGTH = 64;

    record Link(String text, String url) {}

    static ChatMessage of(String type, JsonNode event, Optional<String> portal) {
        String namespace = event.path("namespace").asText();
        if (namespace.equals("accessRequest")) {
            return request(event, portal);
        }
        if (type.equals("device.expiring")) {
            String id = event.path("identity_id").asText();
            String page = ID.matcher(id).matches() ? "#/device?id=" + id : "#/devices";
            return new ChatMessage(
                    "A device's login ends soon",
                    "",
                    deviceLines(event),
                    portal.map(url -> new Link("Renew it in the portal", url + page)),
                    List.of());
        }
        return namespace.equals(OutageEvent.NAMESPACE)
                ? new ChatMessage(
                        outageTitle(event),
                        harmless(event.path("name").asText()),
                        outageLines(event),
                        Optional.empty(),
                        List.of())
                : new ChatMessage(type, "", fields(event), Optional.empty(), List.of());
    }

    private static ChatMessage request(JsonNode event, Optional<String> portal) {
        String subtype = event.path("event_type").asText();
        String given = event.path("request_id").asText();
        String id = ID.matcher(given).matches() ? given : "";
        boolean waits = !id.isEmpty() && subtype.equals("requested");
        return new ChatMessage(
                requestTitle(subtype),
                id,
                requestLines(event),
                portal.filter(_ -> waits).map(url -> new Link("Approve or deny in the browser", url + "#" + id)),
                waits ? List.of("ziti-pekko approve " + id, "ziti-pekko deny " + id) : List.of());
    }

    private static String requestTitle(String subtype) {
        return subtype.equals("requested") ? "Access requested" : "Access request " + subtype;
    }

    private static List<String> requestLines(JsonNode event) {
        List<String> lines = new ArrayList<>();
        line(lines, "Person", event.path("person_name").asText());
        line(lines, "Identity", event.path("identity_name").asText());
        line(lines, "Service", event.path("service_name").asText());
        line(
                lines,
                "For",
                Duration.ofSeconds(event.path("duration_seconds").asLong())
                        .toString()
                        .substring("PT".length())
                        .toLowerCase(Locale.ROOT));
        line(lines, "Reason", event.path("reason").asText());
        String person = event.path("decider_person_name").asText();
        line(lines, "By", person.isEmpty() ? event.path("decider_identity_name").asText() : person);
        line(lines, "Comment", event.path("comment").asText());
        return lines;
    }

    /** In a code span, underscores are no markup. */
    private static String harmless(String name) {
        String plain = name.replaceAll("[^\\p{L}\\p{N} ._-]", "?");
        return plain.codePointCount(0, plain.length()) <= MAX_NAME_LENGTH
                ? "`" + plain + "`"
                : "`" + plain.substring(0, plain.offsetByCodePoints(0, MAX_NAME_LENGTH)) + "…`";
    }

    private static String outageTitle(JsonNode event) {
        String kind = event.path("kind").asText();
        return "A " + kind
                + switch (event.path("event_type").asText()) {
                    case "down" -> kind.equals("controller") || kind.equals("router") ? " has a problem" : " is down";
                    case "up" -> " is back";
                    default -> " that was down is no longer watched";
                };
    }

    private static List<String> outageLines(JsonNode event) {
        List<String> lines = new ArrayList<>();
        boolean down = event.path("event_type").asText().equals("down");
        line(lines, "Name", event.path("name").asText());
        line(
                lines,
                down ? "Reason" : "The reason was",
                "it " + event.path("reason").asText());
        int more = event.path("service_count").asInt() - event.path("services").size();
        line(
                lines,
                "Services",
                event.path("services").valueStream().map(JsonNode::asText).collect(Collectors.joining(", "))
                        + (more > 0 ? " and " + more + " more" : ""));
        line(
                lines,
                down ? "Since" : "Was down since",
                event.path("since").asText().replaceFirst("\\.\\d+", ""));
        return lines;
    }

    private static List<String> deviceLines(JsonNode event) {
        List<String> lines = new ArrayList<>();
        line(lines, "Person", event.path("person_name").asText());
        line(lines, "Device", event.path("host").asText());
        line(lines, "System", event.path("system").asText());
        line(lines, "Ends", event.path("login_ends_at").asText());
        return lines;
    }

    private static List<String> fields(JsonNode event) {
        List<String> lines = new ArrayList<>();
        event.properties().stream()
                .filter(field ->
                        !ENVELOPE.contains(field.getKey()) && !field.getValue().isNull())
                .limit(MAX_LINES)
                .forEach(field -> line(
                        lines,
                        field.getKey(),
                        field.getValue().isValueNode()
                                ? field.getValue().asText()
                                : field.getValue().toString()));
        return lines;
    }

    private static void line(List<String> lines, String label, String value) {
        if (!value.isEmpty()) {
            lines.add(label + ": " + PlainText.of(value));
        }
    }
}
