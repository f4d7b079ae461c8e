package io.zitipekko.command.edge.access;

import static io.zitipekko.management.ManagementClient.quoted;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.model.type.people.ReservedAttributes;
import io.zitipekko.bodies.IdentitySummary;
import io.zitipekko.bodies.PeopleSummary;
import io.zitipekko.bodies.RestorationBody;
import io.zitipekko.bodies.RevocationReceiptBody;
import io.zitipekko.bodies.Who;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.command.JsonOutput;
import io.zitipekko.command.Table;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.management.ManagementException;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.terminal.TerminalText;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code revoke}: disables an identity or people, and prints what the routers and controllers have confirmed. */
@Command(
        name = "revoke",
        description = {
            "Disable an identity, a person or a group's members, and wait until every router has closed their connections.",
            "Run it again for a new receipt."
        },
        footer = {
            "",
            "Exits with 1 if a router, controller or SSH host has not confirmed. The revocation stays in force.",
            "A likely twin, who is named last, is not revoked, and does not change the exit code."
        })
public final class RevokeCommand implements Callable<Integer> {

    @Parameters(paramLabel = "WHO", description = "Name or id of an identity or person, person:NAME, or group:NAME.")
    String who = "";

    @Option(
            names = "--undo",
            description =
                    "Undo the revocation, and list the credentials that work again. Devices and people that were revoked by themselves stay so.")
    boolean undo;

    @Option(
            names = "--without",
            paramLabel = "ID",
            split = ",",
            description =
                    "With --undo or --logins: delete this credential first, or keep this device revoked. Repeatable.")
    List<String> without = List.of();

    @Option(names = "--dry-run", description = "With --undo or --logins: only list the credentials.")
    boolean dryRun;

    @Option(
            names = "--logins",
            description =
                    "Only end all logins, everywhere. WHO stays enabled, and may also be a user name such as admin.")
    boolean logins;

    @Mixin
    JsonOutput json = new JsonOutput();

    @Override
    public Integer call() {
        if (undo && logins) {
            throw new CommandFailure("logins that have ended stay ended: leave out --undo or --logins");
        }
        if (!undo && !logins && (dryRun || !without.isEmpty())) {
            throw new CommandFailure("--without and --dry-run need --undo or --logins");
        }
        ManagementClient client = SavedLogin.load().client();
        Optional<String> identity = userName(client)
                .or(() -> identity(client))
                .map(id -> "identities/"
                        + URLEncoder.encode(id, StandardCharsets.UTF_8).replace("+", "%20"));
        if (logins && isGroup() && (dryRun || !without.isEmpty())) {
            throw new CommandFailure(
                    "with --logins, --without and --dry-run take only an identity or a person: revoke '" + who
                            + "' instead, and use them with --undo");
        }
        if (undo || dryRun) {
            new UndoRevocation(client, who, without, dryRun, json)
                    .run(identity, logins ? CredentialTable.STILL : dryRun ? CredentialTable.WOULD : "works again");
            return 0;
        }
        RestorationBody options =
                new RestorationBody(Optional.of(without).filter(some -> !some.isEmpty()), Optional.empty());
        ObjectNode body =
                Bodies.json(identity.isEmpty() ? new RestorationBody.OfPeople(new Who(who), options) : options);
        String path = identity.orElse("people");
        JsonNode answer =
                logins ? client.network("POST", path + "/logout", body) : client.create(path + "/revoke", body);
        if (json.isRequested()) {
            json.printData(answer);
        } else {
            print(answer, identity.isEmpty());
        }
        (logins ? TwinNotice.LOGGED_OUT : TwinNotice.REVOKED)
                .print(Bodies.read(answer, PeopleSummary.class).twins(), json);
        return Bodies.read(answer, RevocationReceiptBody.class).complete() ? 0 : 1;
    }

    private boolean isGroup() {
        return who.matches("(?s)#?group:.*");
    }

    /** The identity with this user name, unless the text means somebody else too. The default administrator is known by no other. */
    private Optional<String> userName(ManagementClient client) {
        if (!logins
                || ReservedAttributes.isReserved(who)
                || client.find("identities", who).isPresent()) {
            return Optional.empty();
        }
        Optional<String> id = passwords(client)
                .valueStream()
                .map(authenticator -> authenticator.path("identityId").asText())
                .findFirst();
        if (id.isPresent() && client.find("people", who).isPresent()) {
            throw new CommandFailure("'" + who + "' is a user name and a person, so nothing was changed: write 'id:"
                    + id.get() + "' for the user, or 'person:" + who + "'");
        }
        return id;
    }

    /** Empty for a person or a group. */
    private Optional<String> identity(ManagementClient client) {
        if (client.getIfPresent("people?limit=1").isEmpty()
                && client.getIfPresent("revoked-accounts?limit=1").isEmpty()) {
            if (ReservedAttributes.isReserved(who)
                    && client.find("identities", who).isEmpty()) {
                throw new CommandFailure("'" + who + "' selects nobody: this network has no people");
            }
            return Optional.of(client.resolve("identities", who));
        }
        Optional<String> id = ReservedAttributes.isReserved(who) ? Optional.empty() : client.find("identities", who);
        if (id.isPresent()
                && !who.matches("(?s)(id|name):.*")
                && client.find("people", who).isPresent()) {
            throw new CommandFailure("'" + who + "' is an identity and a person, so nothing was changed: write 'name:"
                    + who + "' for the identity, or 'person:" + who + "'");
        }
        return id.isEmpty() && who.startsWith("name:") ? Optional.of(client.resolve("identities", who)) : id;
    }

    private void print(JsonNode answer, boolean people) {
        IdentitySummary.LoggedOut ofIdentity = Bodies.read(answer, IdentitySummary.LoggedOut.class);
        RevocationReceiptBody receipt = ofIdentity.revoked().receipt();
        IdentitySummary identity = ofIdentity.revoked().summary();
        PeopleSummary summary = Bodies.read(answer, PeopleSummary.class);
        String shown = identity.identityDisplayName().orElse(identity.identity());
        if (logins) {
            say("Ended all logins of " + (people ? summary.who() : "identity '" + shown + "'")
                    + ". Passwords and keys can log in again, and SSO needs a new login at the provider.");
        } else if (!people) {
            say("Identity '" + shown + "' is disabled.");
        } else {
            say("Revoked " + summary.who() + GrantCommand.atProvider(summary.provider()) + "."
                    + (isGroup() ? " People: " + summary.people() + "." : "")
                    + " Devices disabled: " + summary.disabledDevices() + ".");
            if (summary.devices() == 0 && receipt.complete()) {
                return;
            }
        }
        printConnections(receipt.connections(), people);
        printNodes("Router", receipt.routers());
        printNodes("Controller", receipt.controllers());
        if (!receipt.sshHosts().isEmpty()) {
            printNodes("SSH host", receipt.sshHosts());
        }
        if (!receipt.complete()) {
            say("Unconfirmed nodes may still serve " + (people ? "these devices" : "this identity")
                    + " until they catch up. Repair or stop them, then run" + " this command again.");
        }
        if (summary.waitingPeople() > 0) {
            printApproval(who);
        }
        if (!logins && !people && identity.provider().isPresent()) {
            printRecipe(identity);
        }
        if (!isGroup()) {
            CredentialTable.print(ofIdentity.credentials(), CredentialTable.STILL);
        }
    }

    static void printApproval(String who) {
        say("The provider cannot prove a fresh login, so the browsers and new devices of " + who
                + " need your approval.");
        say("End their sessions at the provider, and then run: " + Launcher.typed() + " sso approve "
                + Launcher.quoted(who));
    }

    private static void printRecipe(IdentitySummary device) {
        String person =
                Launcher.quoted(ReservedAttributes.PERSON + device.person().orElse(""));
        Invocation.out().println();
        String provider = "provider '" + device.provider().orElse("") + "'";
        if (device.freshLogin().orElse(false)) {
            say("Joining now needs a fresh login at " + provider + ".");
        } else if (device.needsApproval().orElse(false)) {
            printApproval(ReservedAttributes.PERSON + device.person().orElse(""));
        }
        say("If it was stolen, this is not enough: the thief may know the password, or have added a device.");
        say("  1. " + Launcher.typed() + " revoke " + person);
        say("  2. At the provider, end the owner's sessions and reset their password.");
        say("  3. List what would work again: " + Launcher.typed() + " revoke --undo --dry-run " + person);
        say("  4. Let the owner in again: " + Launcher.typed() + " revoke --undo " + person
                + " --without ID, for each that is not the owner's");
    }

    private static void printConnections(List<RevocationReceiptBody.Connection> connections, boolean people) {
        if (connections.isEmpty()) {
            say((people ? "They" : "It") + " had no open connections.");
            return;
        }
        List<Table.Column<RevocationReceiptBody.Connection>> columns = List.of(
                new Table.Column<>("DEVICE", each -> each.identityDisplayName()),
                new Table.Column<>("SERVICE", each -> each.service()),
                new Table.Column<>("ROLE", each -> each.hosted() ? "host" : "client"),
                new Table.Column<>("PEER", each -> each.peerDisplayName()),
                new Table.Column<>("ROUTER", each -> each.router()),
                new Table.Column<>("STATE", each -> each.closed() ? "closed" : "MAY BE OPEN"));
        Table table = Table.of(columns.subList(people ? 0 : 1, columns.size()), connections);
        Invocation.out().println();
        table.print(Invocation.out());
        Invocation.out().println();
    }

    private static void printNodes(String kind, List<RevocationReceiptBody.Node> nodes) {
        List<String> others = new ArrayList<>();
        for (RevocationReceiptBody.Node node : nodes) {
            String name = node.name();
            switch (node.state()) {
                case "confirmed" -> {}
                case "inspected" ->
                    others.add(name + ": cannot confirm (OpenZiti), but inspection shows that it"
                            + " has the change and that the identity is not connected");
                case "disabled" -> others.add(name + ": disabled, and has stopped or was dismissed");
                default -> others.add(name + ": UNCONFIRMED, " + node.reason());
            }
        }
        say(kind + "s: " + (nodes.size() - others.size()) + " of " + nodes.size() + " confirmed");
        others.forEach(line -> say("  " + line));
    }

    private static void say(String line) {
        Invocation.out().println(TerminalText.line(line));
    }

    private JsonNode passwords(ManagementClient client) {
        try {
            return client.list("authenticators", "username=" + quoted(who)).path("data");
        } catch (ManagementException e) {
            // OpenZiti's controller lacks this filter.
            throw e.code().equals("INVALID_FILTER") ? ManagementClient.notOurs() : e;
        }
    }
}
