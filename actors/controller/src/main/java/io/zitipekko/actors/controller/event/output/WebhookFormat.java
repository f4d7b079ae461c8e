package io.zitipekko.actors.controller.event.output;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;

/** The body of a webhook's request. */
public enum WebhookFormat {
    /** The envelope of Standard Webhooks. */
    JSON,
    /** A message for Slack's incoming webhooks. */
    SLACK,
    /** A card for the workflows of Microsoft Teams. */
    TEAMS;

    /**
     * @param event as a file would have it
     * @param approvals the URL of the approvers' page, if anybody can log in there
     */
    ObjectNode body(JsonNode event, Optional<String> approvals) {
        // OpenZiti spells this field in two ways.
        String subtype = event.path("event_type").asText(event.path("eventType").asText());
        String type = event.path("namespace").asText() + (subtype.isEmpty() ? "" : "." + subtype);
        return switch (this) {
            case JSON ->
                JsonNodeFactory.instance
                        .objectNode()
                        .put("type", type)
                        .put("timestamp", event.path("timestamp").asText())
                        .set("data", event);
            case SLACK -> SlackMessage.of(ChatMessage.of(type, event, approvals));
            case TEAMS -> TeamsCard.of(ChatMessage.of(type, event, approvals));
        };
    }
}
