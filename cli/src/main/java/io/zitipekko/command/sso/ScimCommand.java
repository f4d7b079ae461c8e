package io.zitipekko.command.sso;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.bodies.ScimBody;
import io.zitipekko.bodies.SsoProviderBody;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.bodies.json.DateText;
import io.zitipekko.command.JsonOutput;
import io.zitipekko.command.Table;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.TerminalText;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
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
        SsoProviderBody provider = SsoCommand.find(client, name);
        String path = SsoCommand.PROVIDERS + "/" + provider.entity().id() + "/scim";
        JsonNode response = client.get(path);
        boolean wasOn = Bodies.read(response, ScimBody.class).tokenCreatedAt() != null;
        if (newToken) {
            response = client.call("PUT", path, null).path("data");
        } else if (off && wasOn) {
            client.call("DELETE", path, null);
            response = client.get(path);
        }
        ScimBody state = Bodies.read(response, ScimBody.class);
        if (json.isRequested()) {
            json.printData(response);
        } else if (state.tokenCreatedAt() != null) {
            print(state, state.tokenCreatedAt(), wasOn, client);
            printUnlinked(state.unlinked(), provider.preset().equals("entra"));
            printRenamed(state.renamedGroups());
            printEmpty(state.emptyGroups());
            print(
                    "In the last week, a part of these pushes could not be stored.",
                    state.skipped(),
                    List.of(
                            new Table.Column<>("FOR", ScimBody.Skipped::name),
                            new Table.Column<>("REASON", ScimBody.Skipped::reason)));
        } else {
            Invocation.out()
                    .println("SCIM is off for " + name + ". "
                            + (wasOn
                                    ? "Each person's next login sets their groups. Deactivated people stay so."
                                    : "--new-token turns it on."));
        }
    }

    private void print(ScimBody state, Instant since, boolean wasOn, ManagementClient client) {
        Invocation.out()
                .println("SCIM is on for " + name + ". "
                        + (wasOn
                                ? "Users: " + state.users() + ", groups: " + state.groups() + "."
                                : "Only provisioned people can log in now, and SCIM sets their groups."));
        Invocation.out().println("  Base URL  " + TerminalText.line(state.url()));
        Invocation.out()
                .println("  Token     " + TerminalText.line(state.token().orElse("created " + DateText.of(since))));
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

    private static void printUnlinked(List<ScimBody.Unlinked> people, boolean entra) {
        print(
                "These people are not linked, so a deactivation would miss them. Provision each with the subject as\n"
                        + "externalId" + (entra ? " (in Entra, map objectId to it)" : "") + ", or revoke them.",
                people,
                List.of(
                        new Table.Column<>("PERSON", ScimBody.Unlinked::name),
                        new Table.Column<>("SUBJECT", person -> Objects.toString(person.subject(), ""))));
    }

    private static void printRenamed(List<ScimBody.RenamedGroup> groups) {
        print(
                "These groups have another key than their name. Commands and network files accept both.",
                groups,
                List.of(
                        new Table.Column<>("GROUP", ScimBody.RenamedGroup::name),
                        new Table.Column<>("KEY", group -> "group:" + group.key())));
    }

    private static void printEmpty(List<String> rules) {
        if (!rules.isEmpty()) {
            Invocation.out()
                    .println("\nThe provider has pushed no member of these groups. Push them, or correct the rule.");
            rules.forEach(rule -> Invocation.out().println("  " + TerminalText.line(rule)));
        }
    }

    private static <T> void print(String heading, List<T> rows, List<Table.Column<T>> columns) {
        if (!rows.isEmpty()) {
            Invocation.out().println("\n" + heading);
            Table.of(columns, rows).print(Invocation.out());
        }
    }
}
