package io.zitipekko.command.edge.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.CommandFailure;
import io.zitipekko.command.Invocation;
import io.zitipekko.command.JsonOutput;
import io.zitipekko.command.Table;
import io.zitipekko.command.TerminalText;
import io.zitipekko.management.ManagementClient;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * {@code revoke --undo}.
 *
 * @param without ids of the credentials that must not work again
 */
record UndoRevocation(ManagementClient client, String who, List<String> without, boolean dryRun, JsonOutput json) {
    /** @param identity its path; empty for a person or a group */
    void run(Optional<String> identity) {
        JsonNode answer = send(identity);
        if (json.isRequested()) {
            json.printData(answer);
            return;
        }
        if (!dryRun) {
            say(identity.isPresent() ? "Identity '" + who + "' is enabled." : restored(answer));
        }
        print(answer.path("credentials"));
    }

    private JsonNode send(Optional<String> identity) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        if (identity.isEmpty()) {
            body.put("who", who);
        }
        ObjectNode options = body.deepCopy().put("dryRun", dryRun);
        without.forEach(options.putArray("without")::add);
        Optional<JsonNode> answer = client.network("POST", identity.orElse("people") + "/undo-revocation", options);
        if (answer.isEmpty() && (dryRun || !without.isEmpty())) {
            throw new CommandFailure(
                    "this controller cannot list credentials, so nothing was changed: upgrade it, or leave out --without and --dry-run");
        }
        return answer.orElseGet(
                () -> client.create(identity.map(path -> path + "/enable").orElse("people/restore"), body));
    }

    private static String restored(JsonNode answer) {
        int blocked = answer.path("blockedPeople").asInt();
        int devices = answer.path("devices").asInt();
        return "Undid the revocation of " + answer.path("who").asText() + ". Devices enabled: "
                + (devices - answer.path("disabledDevices").asInt()) + " of " + devices + "."
                + (blocked == 0 ? "" : " People who stay revoked or deactivated: " + blocked + "; see 'list people'.");
    }

    private void print(JsonNode credentials) {
        if (credentials.isEmpty()) {
            if (dryRun) {
                say("No credential would work again.");
            }
            return;
        }
        String works = dryRun ? "would work again" : "works again";
        List<Table.Column<JsonNode>> columns = List.of(
                new Table.Column<>("ID", each -> each.path("id").asText()),
                new Table.Column<>("CREDENTIAL", each -> each.path("kind").asText()),
                new Table.Column<>("NAME", each -> each.path("name").asText()),
                new Table.Column<>(
                        "SINCE", each -> Instant.parse(each.path("since").asText())
                                .truncatedTo(ChronoUnit.SECONDS)
                                .toString()),
                new Table.Column<>("STATE", each -> each.path("leftOut").asBoolean() ? "left out" : works));
        Table.of(columns, credentials.valueStream().toList()).print(Invocation.out());
    }

    private static void say(String line) {
        Invocation.out().println(TerminalText.line(line));
    }
}
