package io.zitipekko.command.sso;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.command.CommandFailure;
import io.zitipekko.command.Invocation;
import io.zitipekko.command.JsonOutput;
import io.zitipekko.command.Table;
import io.zitipekko.command.TerminalText;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.management.ManagementClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sso scim}. */
@Command(
        name = "scim",
        description =
                "Let a provider push its people and groups. Without an option, show the state and who is not linked.")
final class ScimCommand implements Runnable {
    @Parameters(paramLabel = "NAME", description = "Name of the provider.")
    String name = "";

    @Option(names = "--new-token", description = "Turn SCIM on, or replace its token. Prints the URL and the token.")
    boolean newToken;

    @Option(names = "--off", description = "Remove the token. Logins then set the groups again.")
    boolean off;

    @Mixin
    JsonOutput json = new JsonOutput();

    @Override
    public void run() {
        if (newToken && off) {
            throw new CommandFailure("--new-token and --off exclude each other: give one of them");
        }
        ManagementClient client = SavedLogin.load().client();
        JsonNode provider = SsoCommand.find(client, name);
        String path = SsoCommand.PROVIDERS + "/" + provider.path("id").asText() + "/scim";
        JsonNode state = client.get(path);
        boolean wasOn = isOn(state);
        if (newToken) {
            state = client.call("PUT", path, null).path("data");
        } else if (off && wasOn) {
            client.call("DELETE", path, null);
            state = client.get(path);
        }
        if (json.isRequested()) {
            json.printData(state);
        } else if (isOn(state)) {
            print(state, wasOn, client);
            printUnlinked(
                    state.path("unlinked"), provider.path("preset").asText().equals("entra"));
            printRenamed(state.path("renamedGroups"));
            print(
                    state.path("skipped"),
                    "In the last week, a part of these pushes could not be stored.",
                    new Table("FOR", "REASON"),
                    "reason",
                    "");
        } else {
            Invocation.out()
                    .println("SCIM is off for " + name + ". "
                            + (wasOn
                                    ? "Each person's next login sets their groups. Deactivated people stay so."
                                    : "--new-token turns it on."));
        }
    }

    private static boolean isOn(JsonNode state) {
        return state.hasNonNull("tokenCreatedAt");
    }

    private void print(JsonNode state, boolean wasOn, ManagementClient client) {
        Invocation.out()
                .println("SCIM is on for " + name + ". "
                        + (wasOn
                                ? "Users: " + state.path("users").asInt() + ", groups: "
                                        + state.path("groups").asInt() + "."
                                : "Only provisioned people can log in now, and SCIM sets their groups."));
        Invocation.out()
                .println("  Base URL  " + TerminalText.line(state.path("url").asText()));
        Invocation.out()
                .println("  Token     "
                        + TerminalText.line(state.path("token")
                                .asText("created "
                                        + state.path("tokenCreatedAt").asText())));
        if (newToken) {
            Invocation.out()
                    .println("Enter both at the provider. The token is not shown again"
                            + (wasOn ? ", and the previous one no longer works." : "."));
            if (client.publicUrl().isEmpty()) {
                Invocation.out()
                        .println("The provider must trust this network's CA. A hosted one needs 'server --acme'.");
            }
        }
    }

    private static void printUnlinked(JsonNode people, boolean entra) {
        print(
                people,
                "These people are not linked, so a deactivation would miss them. Provision each with the subject as\n"
                        + "externalId" + (entra ? " (in Entra, map objectId to it)" : "") + ", or revoke them.",
                new Table("PERSON", "SUBJECT"),
                "subject",
                "");
    }

    private static void printRenamed(JsonNode groups) {
        print(
                groups,
                "These groups have another key than their name. Commands and network files accept both.",
                new Table("GROUP", "KEY"),
                "key",
                "group:");
    }

    private static void print(JsonNode rows, String heading, Table table, String field, String prefix) {
        if (!rows.isEmpty()) {
            Invocation.out().println("\n" + heading);
            rows.forEach(row -> table.add(
                    row.path("name").asText(), prefix + row.path(field).asText()));
            table.print(Invocation.out());
        }
    }
}
