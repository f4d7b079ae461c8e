package io.zitipekko.actors.controller.event.output;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;

/** A message for Slack's incoming webhooks. Users' text stands only in {@code plain_text} blocks, in which Slack finds no mention, link or markup. */
final class SlackMessage {
    /** Slack refuses a message with a longer block. */
    private static final int MAX_BLOCK_TEXT = 3000;

    private SlackMessage() {}

    static ObjectNode of(ChatMessage chat) {
        List<String> actions = new ArrayList<>();
        chat.link().ifPresent(link -> actions.add("<" + link.url() + "|" + link.text() + ">"));
        if (!chat.commands().isEmpty()) {
            actions.add("Run `" + String.join("` or `", chat.commands()) + "`");
        }
        String heading = chat.title() + (chat.subject().isEmpty() ? "" : ": " + chat.subject());
        // Notifications and Mattermost show only this text, and Slack parses it. It has only our words and the subject.
        ObjectNode message = JsonNodeFactory.instance
                .objectNode()
                .put("text", (heading + "\n" + String.join("\n", actions)).strip())
                .put("unfurl_links", false);
        ArrayNode blocks = message.putArray("blocks");
        add(blocks, "mrkdwn", "*" + chat.title() + "*");
        StringBuilder text = new StringBuilder();
        for (String line : chat.lines()) {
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
        actions.forEach(action -> add(blocks, "mrkdwn", action));
        return message;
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
