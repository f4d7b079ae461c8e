package io.zitipekko.command.request;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.bodies.AccessRequestBody;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.command.Table;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.TerminalText;
import io.zitipekko.transport.text.DayDuration;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;

/** A request of the REST API, as the commands show it. */
record ShownRequest(AccessRequestBody body) {
    /** The reason comes last, so that it cannot imitate another column. */
    static final List<Table.Column<ShownRequest>> COLUMNS = List.of(
            new Table.Column<>("ID", ShownRequest::id),
            new Table.Column<>("ASKED", request -> time(request.body.createdAt())),
            new Table.Column<>("PERSON", request -> Objects.toString(request.body.personName(), "")),
            new Table.Column<>("IDENTITY", request -> request.body.identityName()),
            new Table.Column<>("SERVICE", request -> request.body.serviceName()),
            new Table.Column<>("FOR", ShownRequest::duration),
            new Table.Column<>("STATUS", ShownRequest::status),
            new Table.Column<>("BY", request -> request.body.decidedBy().orElse("")),
            new Table.Column<>("COMMENT", request -> request.body.comment().orElse("")),
            new Table.Column<>("REASON", request -> request.body.reason()));

    ShownRequest(JsonNode json) {
        this(Bodies.read(json, AccessRequestBody.class));
    }

    String id() {
        return TerminalText.line(body.id());
    }

    String status() {
        return body.status();
    }

    /** @param verb what the user has done with it */
    void print(String verb) {
        String holder =
                body.forPerson() ? "person '" + body.personName() + "'" : "identity '" + body.identityName() + "'";
        String end =
                body.grantExpiresAt().map(until -> ", until " + time(until)).orElse("");
        Invocation.out()
                .println(TerminalText.line(verb + " request " + id() + ": " + holder + " to reach '"
                        + body.serviceName() + "' for " + duration() + end + ". Reason: " + body.reason()));
        // A lifting concerns the approver, who has read it beforehand.
        if (!body.liftsVerification().orElse(false)) {
            printWarning("");
        }
    }

    /** If the grant lifts verification, or cannot work on some of its holder's devices. */
    void printWarning(String prefix) {
        body.warning().ifPresent(warning -> Invocation.err().println(TerminalText.line(prefix + warning)));
    }

    private String duration() {
        return DayDuration.text(Duration.ofSeconds(body.durationSeconds()));
    }

    private static String time(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
