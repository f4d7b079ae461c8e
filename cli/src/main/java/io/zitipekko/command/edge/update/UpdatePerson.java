package io.zitipekko.command.edge.update;

import io.zitipekko.bodies.PersonBody;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.command.LocalGroups;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.TerminalText;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code edge update person}. */
@Command(
        name = "person",
        description = "Set a person's local groups. Those from the provider stay, and by default cannot be local too.")
final class UpdatePerson implements Runnable {

    @Parameters(paramLabel = "NAME", description = "Name or id of the person.")
    String person = "";

    @Option(
            names = "--group",
            required = true,
            split = LocalGroups.COMMA,
            splitSynopsisLabel = ",",
            paramLabel = "GROUP",
            description = "Replaces the local groups. Repeatable; '' clears them.")
    List<String> groups = List.of();

    @Override
    public void run() {
        ManagementClient client = SavedLogin.load().client();
        String id = client.resolve("people", person);
        client.patch("people", id, Bodies.json(new PersonBody.Patch(Optional.of(LocalGroups.keys(groups)))));
        Invocation.out().println(TerminalText.line(LocalGroups.describe(client.get("people/" + id, PersonBody.class))));
    }
}
