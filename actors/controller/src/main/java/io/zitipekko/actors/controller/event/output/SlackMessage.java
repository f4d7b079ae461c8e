package io.zitipekko.actors.controller.event.output;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.transport.refusal.PlainText;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * An event as a message for Slack's incoming webhooks. Whatever users can choose stands only in {@code plain_text}
 * blocks, in which Slack finds no mention, link or markup, and takes one line, so that it cannot imitate another.
 */
final class SlackMessage {
    private static final Set<String> ENVELOPE =
            Set.of("namespace", "event_type", "eventType", "event_src_id", "timestamp");

    /** Slack's limits. It refuses a message that exceeds one. */
    private static final int MAX_BLOCK_TEXT = 3000;

    private static final int MAX_LINES = 40;

    private SlackMessage() {}

    static ObjectNode of(String type, JsonNode event) {
        // Notifications show this text, and Slack parses it. Ours are the only words in it.
        ObjectNode message =
                JsonNodeFactory.instance.objectNode().put("text", type).put("unfurl_links", false);
        ArrayNode blocks = message.putArray("blocks");
        add(blocks, "mrkdwn", "*" + type + "*");

        StringBuilder text = new StringBuilder();
        for (String line : fields(event)) {
            String escaped = line.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
            if (text.length() + escaped.length() >= MAX_BLOCK_TEXT) {
                add(blocks, "plain_text", text.toString());
                text.setLength(0);
            }
            text.append(text.isEmpty() ? "" : "\n").append(escaped);
        }
        if (!text.isEmpty()) {
            add(blocks, "plain_text", text.toString());
        }
        return message;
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

    private static void add(ArrayNode blocks, String type, String text) {
        ObjectNode object = blocks.addObject()
                .put("type", "section")
                .putObject("text")
                .put("type", type)
                .put("text", text);
        if (type.equals("plain_text")) {
            object.put("emoji", false);
        } else {
            object.put("verbatim", true);
        }
    }
}
