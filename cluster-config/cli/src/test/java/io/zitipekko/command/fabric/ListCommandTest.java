package io.zitipekko.command.fabric;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class ListCommandTest {
    private static String print(String type, String data) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ListCommand.table(type, new ObjectMapper().readTree(data))
                .print(new PrintStream(out, true, StandardCharsets.UTF_8));
        return out.toString(StandardCharsets.UTF_8);
    }

    @Test
    void aLinkOutOfUseIsShownAsDown() throws IOException {
        String link =
                """
                {"id": "l1", "sourceRouter": {"name": "east"}, "destRouter": {"name": "west"}, "state": "Connected",
                 "down": %s, "sourceLatency": 1500000, "destLatency": 900000, "cost": 3}""";

        assertThat(print("links", "[" + link.formatted(false) + "," + link.formatted(true) + "]"))
                .isEqualToNormalizingNewlines(
                        """
                        ID  FROM  TO    STATE      LATENCY  COST
                        l1  east  west  Connected  1.5 ms   3
                        l1  east  west  down       1.5 ms   3
                        """);
    }

    @Test
    void aCircuitNamesTheRoutersOfItsPath() throws IOException {
        assertThat(
                        print(
                                "circuits",
                                """
                                [{"id": "c1", "createdAt": "2026-01-02T03:04:05.000Z", "service": {"name": "wiki"},
                                  "path": {"nodes": [{"name": "east"}, {"name": "west"}]}}]"""))
                .endsWith("c1  wiki     2026-01-02T03:04:05.000Z  east -> west\n");
    }

    @Test
    void aDisabledRouterIsNotMerelyOffline() throws IOException {
        assertThat(
                        print(
                                "routers",
                                """
                                [{"id": "r1", "name": "east", "disabled": true, "connected": false},
                                 {"id": "r2", "name": "west", "disabled": false, "connected": false},
                                 {"id": "r3", "name": "north", "connected": true, "versionInfo": {"version": "v1"}}]"""))
                .containsSubsequence("disabled", "offline", "online", "v1");
    }
}
