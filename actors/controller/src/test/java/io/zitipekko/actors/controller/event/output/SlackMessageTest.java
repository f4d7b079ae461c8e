package io.zitipekko.actors.controller.event.output;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SlackMessageTest {
    private static ObjectNode device(String person) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("namespace", "device")
                .put("event_type", "created")
                .put("person_name", person)
                .put("identity_name", "laptop");
    }

    private static List<String> texts(JsonNode message, String type) {
        return message.path("blocks").findParents("text").stream()
                .map(block -> block.path("text"))
                .filter(text -> text.path("type").asText().equals(type))
                .map(text -> text.path("text").asText())
                .toList();
    }

    @Test
    void aMessageNamesTheEventAndListsItsFields() {
        JsonNode message = WebhookFormat.SLACK.body(device("alice"));

        assertThat(texts(message, "mrkdwn")).containsExactly("*device.created*");
        assertThat(texts(message, "plain_text")).containsExactly("person_name: alice\nidentity_name: laptop");
    }

    @Test
    void namesStayOneLineOfPlainText() {
        String hostile = "evil <!channel> <https://evil.example|x> & *evil* `evil`\nService: evil";

        JsonNode message = WebhookFormat.SLACK.body(device(hostile));

        assertThat(message.path("text").asText() + texts(message, "mrkdwn")).doesNotContain("evil");
        assertThat(texts(message, "plain_text").get(0))
                .contains("evil &lt;!channel&gt; &lt;https://evil.example|x&gt; &amp; *evil*")
                .doesNotContain("<", "\nService: evil");
    }

    @Test
    void aHugeEventStaysWithinSlacksLimits() {
        ObjectNode event = JsonNodeFactory.instance.objectNode().put("namespace", "entityChange");
        for (int field = 0; field < 100; field++) {
            event.put("field" + field, "&".repeat(5000));
        }

        JsonNode message = WebhookFormat.SLACK.body(event);

        assertThat(message.path("blocks").size()).isLessThanOrEqualTo(50);
        assertThat(texts(message, "plain_text")).isNotEmpty().allSatisfy(text -> assertThat(text)
                .hasSizeBetween(1, 3000));
    }
}
