package io.zitipekko.command.edge.access;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.command.Invocation;
import io.zitipekko.command.Table;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** Prints with what somebody can log in. */
final class CredentialTable {
    static final String STILL = "can log in";

    private CredentialTable() {}

    /** @param state of those that are not left out */
    static void print(JsonNode credentials, String state) {
        if (credentials.isEmpty()) {
            return;
        }
        List<Table.Column<JsonNode>> columns = List.of(
                new Table.Column<>("ID", each -> each.path("id").asText()),
                new Table.Column<>("CREDENTIAL", each -> each.path("kind").asText()),
                new Table.Column<>("NAME", each -> each.path("name").asText()),
                new Table.Column<>(
                        "SINCE", each -> Instant.parse(each.path("since").asText())
                                .truncatedTo(ChronoUnit.SECONDS)
                                .toString()),
                new Table.Column<>("STATE", each -> each.path("leftOut").asBoolean() ? "left out" : state));
        Table.of(columns, credentials.valueStream().toList()).print(Invocation.out());
    }
}
