package io.zitipekko.command.edge.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.model.type.people.ReservedAttributes;
import io.zitipekko.bodies.IdentitySummary;
import io.zitipekko.bodies.PeopleSummary;
import io.zitipekko.bodies.RestorationBody;
import io.zitipekko.bodies.Who;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.command.JsonOutput;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.TerminalText;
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
        PeopleSummary.Restored restored = Bodies.read(answer, PeopleSummary.Restored.class);
        if (json.isRequested()) {
            json.printData(answer);
        } else {
            print(restored, Bodies.read(answer, IdentitySummary.class), identity.isPresent(), state);
        }
        (dryRun ? TwinNotice.LISTED : TwinNotice.UNDONE)
                .print(restored.summary().twins(), json);
    }

    private void print(PeopleSummary.Restored restored, IdentitySummary device, boolean identity, String state) {
        PeopleSummary summary = restored.summary();
        if (!dryRun) {
            say(identity ? "Identity '" + who + "' is enabled." : restored(summary));
        }
        if (dryRun && restored.credentials().isEmpty()) {
            say(
                    identity || summary.provider() == null
                            ? "No credential would work again."
                            : "The network has no credential of theirs, but a login"
                                    + GrantCommand.atProvider(summary.provider()) + " could join again.");
        }
        boolean blocked = dryRun && summary.blockedPeople() > 0;
        CredentialTable.print(restored.credentials(), blocked ? CredentialTable.WOULD : state);
        if (!dryRun && summary.waitingPeople() > 0) {
            RevokeCommand.printApproval(who);
        }
        if (!dryRun && device.needsApproval().orElse(false)) {
            RevokeCommand.printApproval(
                    ReservedAttributes.PERSON + device.person().orElse(""));
        }
    }

    private JsonNode send(Optional<String> identity) {
        RestorationBody restoration = new RestorationBody(Optional.of(without), Optional.of(dryRun));
        ObjectNode options =
                Bodies.json(identity.isEmpty() ? new RestorationBody.OfPeople(new Who(who), restoration) : restoration);
        // OpenZiti's controller can only enable an identity.
        return client.networkIfPresent("POST", identity.orElse("people") + "/undo-revocation", options)
                .or(() -> identity.filter(_ -> !dryRun && without.isEmpty())
                        .map(path -> client.create(path + "/enable", JsonNodeFactory.instance.objectNode())))
                .orElseThrow(ManagementClient::notOurs);
    }

    private static String restored(PeopleSummary answer) {
        long blocked = answer.blockedPeople();
        int devices = answer.devices();
        return "Undid the revocation of " + answer.who() + ". Devices enabled: "
                + (devices - answer.disabledDevices()) + " of " + devices + "."
                + (blocked == 0 ? "" : " People who stay revoked or deactivated: " + blocked + "; see 'list people'.");
    }

    private static void say(String line) {
        Invocation.out().println(TerminalText.line(line));
    }
}
