package io.zitipekko.command.edge.list;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.zitipekko.command.Progress;
import io.zitipekko.command.edge.EntityKind;
import io.zitipekko.terminal.CommandFailure;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ListEntitiesTest {
    private static String print(String type, String data) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Lookups none = new Lookups(
                () -> {
                    throw new AssertionError("these rows refer to nothing");
                },
                Progress.of("listing"));
        EntityTables.of(
                        EntityKind.of(type),
                        Field.items(new ObjectMapper().readTree(data)).toList(),
                        none)
                .print(new PrintStream(out, true, StandardCharsets.UTF_8));
        return out.toString(StandardCharsets.UTF_8);
    }

    @Test
    void aLinkOutOfUseIsShownAsDown() throws IOException {
        String link = """
                {"id": "l1", "sourceRouter": {"name": "east"}, "destRouter": {"name": "west"}, "state": "Connected",
                 "down": %s, "sourceLatency": 1500000, "destLatency": 900000, "cost": 3}""";

        assertThat(print("links", "[" + link.formatted(false) + "," + link.formatted(true) + "]"))
                .isEqualToNormalizingNewlines("""
                        ID  FROM  TO    STATE      LATENCY  COST
                        l1  east  west  Connected  1.5 ms   3
                        l1  east  west  down       1.5 ms   3
                        """);
    }

    @Test
    void aCircuitNamesTheRoutersOfItsPath() throws IOException {
        assertThat(print("circuits", """
                                [{"id": "c1", "createdAt": "2026-01-02T03:04:05.000Z", "service": {"name": "wiki"},
                                  "path": {"nodes": [{"name": "east"}, {"name": "west"}]}}]""")).containsPattern("c1 +wiki +2026-01-02T03:04:05Z  east -> west\n");
    }

    @Test
    void aDisabledRouterIsNotMerelyOffline() throws IOException {
        assertThat(print("fabric-routers", """
                                [{"id": "r1", "name": "east", "disabled": true, "connected": false},
                                 {"id": "r2", "name": "west", "disabled": false, "connected": false},
                                 {"id": "r3", "name": "north", "connected": true, "versionInfo": {"version": "v1"}}]""")).containsSubsequence("disabled", "offline", "online", "v1");
    }

    @Test
    void aLockedIdentityIsSeenInTheList() throws IOException {
        assertThat(print("identities", """
                [{"name": "a", "isAdmin": true, "disabled": true, "disabledUntil": null},
                 {"name": "b", "disabled": true, "disabledUntil": "2026-01-02T03:04:05Z"},
                 {"name": "c", "disabled": false, "hasEdgeRouterConnection": true}]""")
                        .lines()
                        .skip(1)
                        .map(line -> line.strip().replaceAll(" +", " ")))
                .containsExactly("a yes no disabled", "b no disabled until 2026-01-02T03:04:05Z", "c no online");
    }

    @Test
    void anEnrollmentIsPendingUntilItExpires() throws IOException {
        JsonNode invited = new ObjectMapper()
                .readTree(
                        "{\"authenticators\": {}, \"enrollment\": {\"ott\": {\"expiresAt\": \"2026-01-02T03:00:00.000Z\"}}}");

        assertThat(EntityTables.enrolled(invited, Instant.parse("2026-01-02T02:59:59Z")))
                .isEqualTo("pending");
        assertThat(EntityTables.enrolled(invited, Instant.parse("2026-01-02T03:00:00Z")))
                .isEqualTo("expired");
    }

    @Test
    void aRareKindShowsItsSimpleValuesButNoToken() throws IOException {
        assertThat(print("network-jwts", "[{\"name\": \"default\", \"token\": \"secret\", \"_links\": {}}]")
                        .lines())
                .containsExactly("NAME", "default");
    }

    @Test
    void aFilterWithoutQuotesIsExplained() {
        assertThatThrownBy(() -> ListEntities.requireList("limit", "50", ""))
                .isInstanceOf(CommandFailure.class)
                .hasMessage("quote the filter: 'limit 50'");
        assertThatThrownBy(() -> ListEntities.requireList("isAdmin=true", "limit", ""))
                .isInstanceOf(CommandFailure.class);
        assertThatThrownBy(() -> ListEntities.requireList("name", "contains", "web"))
                .hasMessage("quote the filter: 'name contains web'");
        assertThatCode(() -> ListEntities.requireList("service-configs", "alice", "true limit none"))
                .doesNotThrowAnyException();
    }
}
