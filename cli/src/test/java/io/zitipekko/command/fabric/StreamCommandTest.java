package io.zitipekko.command.fabric;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.controller.event.output.EventSubscription;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class StreamCommandTest {
    private static JsonNode request(String... words) {
        StreamCommand.Events events = new StreamCommand.Events();
        new CommandLine(events).parseArgs(words);
        return events.request();
    }

    @Test
    void subscribesToTheNamedKindsWithTheirOptions() {
        JsonNode request = request(
                "--metrics", "--metrics-filter", "^link", "--usage", "--entity-counts", "--entity-counts-interval=30s");

        assertThat(request.path("subscriptions").toString())
                .isEqualTo("[{\"type\":\"entityCount\",\"options\":{\"interval\":\"30s\"}},"
                        + "{\"type\":\"metrics\",\"options\":{\"metricFilter\":\"^link\"}},"
                        + "{\"type\":\"usage\",\"options\":{\"version\":3}}]");
    }

    @Test
    void subscribesToAllKindsWithoutOptions() {
        List<String> types = request().path("subscriptions").findValuesAsText("type");

        assertThat(types).containsExactlyInAnyOrderElementsOf(EventSubscription.published());
        assertThat(request("--all", "--circuits").path("subscriptions")).hasSize(types.size());
    }
}
