package io.zitipekko.command.request;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.command.Invocation;
import io.zitipekko.command.Table;
import io.zitipekko.command.TerminalText;
import io.zitipekko.transport.text.DayDuration;
import java.time.Duration;
import java.util.List;

/** A request of the REST API, as the commands show it. */
record ShownRequest(JsonNode json) {
    /** The reason comes last, so that it cannot imitate another column. */
    static final List<Table.Column<ShownRequest>> COLUMNS = List.of(
            new Table.Column<>("ID", ShownRequest::id),
            new Table.Column<>("ASKED", request -> request.time("createdAt")),
            new Table.Column<>("PERSON", request -> request.text("personName")),
            new Table.Column<>("IDENTITY", request -> request.text("identityName")),
            new Table.Column<>("SERVICE", request -> request.text("serviceName")),
            new Table.Column<>("FOR", ShownRequest::duration),
            new Table.Column<>("STATUS", ShownRequest::status),
            new Table.Column<>("BY", request -> request.text("decidedBy")),
            new Table.Column<>("COMMENT", request -> request.text("comment")),
            new Table.Column<>("REASON", request -> request.text("reason")));

    String id() {
        return TerminalText.line(text("id"));
    }

    String status() {
        return text("status");
    }

    /** @param verb what the user has done with it */
    void print(String verb) {
        String holder = json.path("forPerson").asBoolean()
                ? "person '" + text("personName") + "'"
                : "identity '" + text("identityName") + "'";
        String end = json.has("grantExpiresAt") ? ", until " + time("grantExpiresAt") : "";
        Invocation.out()
                .println(TerminalText.line(verb + " request " + id() + ": " + holder + " to reach '"
                        + text("serviceName") + "' for " + duration() + end + ". Reason: " + text("reason")));
        // A lifting concerns the approver, who has read it beforehand.
        if (!json.path("liftsVerification").asBoolean()) {
            printWarning("");
        }
    }

    /** If the grant lifts verification, or cannot work on some of its holder's devices. */
    void printWarning(String prefix) {
        if (json.has("warning")) {
            Invocation.err().println(TerminalText.line(prefix + text("warning")));
        }
    }

    private String duration() {
        return DayDuration.text(Duration.ofSeconds(json.path("durationSeconds").asLong()));
    }

    private String time(String field) {
        return text(field).replaceFirst("\\.\\d+", "");
    }

    private String text(String field) {
        return json.path(field).asText();
    }
}
