package io.zitipekko.command.edge.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.CommandFailure;
import io.zitipekko.command.Invocation;
import io.zitipekko.command.JsonOutput;
import io.zitipekko.command.TerminalText;
import io.zitipekko.management.ManagementClient;
import java.util.List;
import java.util.Optional;

/**
 * {@code revoke --undo}.
 *
 * @param without ids of the credentials that must not work again
 */
record UndoRevocation(ManagementClient client, String who, List<String> without, boolean dryRun, JsonOutput json) {
    /**
     * @param identity its path; empty for a person or a group
     * @param state of the credentials that are not left out
     */
    void run(Optional<String> identity, String state) {
        JsonNode answer = send(identity);
        if (json.isRequested()) {
            json.printData(answer);
            return;
        }
        if (!dryRun) {
            say(identity.isPresent() ? "Identity '" + who + "' is enabled." : restored(answer));
        }
        if (dryRun && answer.path("credentials").isEmpty()) {
            say("No credential would work again.");
        }
        CredentialTable.print(answer.path("credentials"), state);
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

    private static void say(String line) {
        Invocation.out().println(TerminalText.line(line));
    }
}
