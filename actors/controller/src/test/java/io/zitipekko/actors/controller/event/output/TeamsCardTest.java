package io.zitipekko.actors.controller.event.output;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TeamsCardTest {
    private static JsonNode teams(JsonNode event) {
        return WebhookFormat.TEAMS.body(event, Optional.of("https://net.example.com/portal/"));
    }

    @Test
    void aRequestIsACardWithPlainTextAndALinkToThePortal() {
        JsonNode message = teams(JsonNodeFactory.instance
                .objectNode()
                .put("namespace", "accessRequest")
                .put("event_type", "requested")
                .put("request_id", "r7")
                .put("service_name", "db")
                .put("duration_seconds", 3600)
                .put("reason", "[urgent](https://evil.example)\nService: root"));

        JsonNode card = message.at("/attachments/0/content");
        assertThat(message.path("type").asText()).isEqualTo("message");
        assertThat(message.at("/attachments/0/contentType").asText())
                .isEqualTo("application/vnd.microsoft.card.adaptive");
        assertThat(card.findValuesAsText("text"))
                .containsExactly(
                        "Access requested",
                        "Service: db",
                        "For: 1h",
                        "Reason: [urgent](https://evil.example)?Service: root",
                        "ziti-pekko approve r7",
                        "ziti-pekko deny r7");
        assertThat(card.findParents("text"))
                .allMatch(element -> element.path("type").asText().equals("TextRun"));
        assertThat(card.findValuesAsText("url")).containsExactly("https://net.example.com/portal/#r7");
    }

    @Test
    void aUsersTextCallsNoFunctionOfTeams() {
        JsonNode message = teams(JsonNodeFactory.instance
                .objectNode()
                .put("namespace", "accessRequest")
                .put("event_type", "requested")
                .put("reason", "{{DATE(2017-02-14T06:00:00Z)}}"));

        assertThat(message.findValuesAsText("text")).containsSequence("Reason: {", "{DATE(2017-02-14T06:00:00Z)}}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"", "€"})
    void aHugeEventStaysWithinTheLimitOfTeams(String character) {
        ObjectNode event = JsonNodeFactory.instance.objectNode().put("namespace", "entityChange");
        for (int field = 0; field < 100; field++) {
            event.put("field" + field, character.repeat(5000));
        }

        assertThat(teams(event).toString().getBytes(StandardCharsets.UTF_8).length)
                .isBetween(5000, 21_000);
    }
}
