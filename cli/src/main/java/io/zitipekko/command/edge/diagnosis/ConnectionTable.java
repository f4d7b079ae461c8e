package io.zitipekko.command.edge.diagnosis;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.zitipekko.command.Invocation;
import io.zitipekko.command.Table;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.dial.OutgoingConnection;
import io.zitipekko.sdk.dial.RouteTrace;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.verified.VerifiedPeer;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** What protects each connection of the way, and whose word that is. */
final class ConnectionTable {

    private static final String SELF = "you";

    private ConnectionTable() {}

    /** The two connections that this process is an end of, then what the controller knows of the open circuit. */
    static CompletionStage<ArrayNode> of(ZitiContext ziti, RouteTrace trace) {
        OutgoingConnection dialed = trace.connection();
        ArrayNode rows = JsonNodeFactory.instance.arrayNode();
        String unverified = dialed.encrypted() ? "encrypted, not verified" : "not encrypted";
        add(
                rows,
                "service",
                SELF,
                dialed.verifiedHost().map(VerifiedPeer::identityName).orElse("host"),
                dialed.verifiedHost().isPresent() ? "verified, post-quantum" : unverified,
                SELF);
        add(rows, "edge", SELF, "router 1", trace.tls(), SELF);
        return ziti.get("diagnosis/connections?circuit=" + DialChoice.encoded(dialed.circuitId()))
                .handle((known, failure) -> {
                    if (failure == null) {
                        known.forEach(rows::add);
                    } else {
                        // OpenZiti's controllers lack the operation, and the server may have closed the circuit.
                        add(rows, "others", "", "", "unknown: " + Explanation.of(ZitiException.unwrapped(failure)), "");
                    }
                    return rows;
                });
    }

    private static void add(ArrayNode rows, String kind, String from, String to, String protection, String seenBy) {
        rows.addObject()
                .put("kind", kind)
                .put("from", from)
                .put("to", to)
                .put("protection", protection)
                .put("seenBy", seenBy);
    }

    /** Prints each connection once, after an empty line. Prints nothing if there is none. */
    static void print(List<JsonNode> lists) {
        Set<JsonNode> rows = new LinkedHashSet<>();
        lists.forEach(list -> list.forEach(rows::add));
        if (rows.isEmpty()) {
            return;
        }
        Table table = new Table("CONNECTION", "FROM", "TO", "PROTECTION", "SEEN BY");
        for (JsonNode row : rows) {
            table.add(Stream.of("kind", "from", "to", "protection", "seenBy")
                    .map(field -> Terminal.text(row.path(field)))
                    .toArray(String[]::new));
        }
        Invocation.out().println();
        table.print(Invocation.out());
    }

    /** Prints whether connections take a direct path, if the answer tells. */
    static void printPath(JsonNode answer) {
        if (!answer.path("path").asText().isEmpty()) {
            Invocation.out().printf("%nPath: %s.%n", Terminal.text(answer.path("path")));
        }
    }
}
