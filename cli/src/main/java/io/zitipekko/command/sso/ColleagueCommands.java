package io.zitipekko.command.sso;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.bodies.PersonBody;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.command.LocalGroups;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.TerminalText;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that keep a colleague one person. */
final class ColleagueCommands {
    private ColleagueCommands() {}

    @Command(
            name = "prepare",
            description = "Add a colleague before their first login, which then claims the person and their groups.")
    static final class Prepare implements Runnable {
        @Parameters(paramLabel = "ADDRESS", description = "Their e-mail address, as the provider verifies it.")
        String address = "";

        @Option(
                names = "--group",
                paramLabel = "GROUP",
                split = LocalGroups.COMMA,
                splitSynopsisLabel = ",",
                description = "A local group, which becomes the provider's once that shows it. Repeatable.")
        List<String> groups = List.of();

        @Option(
                names = "--provider",
                paramLabel = "NAME",
                description = "Where they will log in (default: the provider that has the address's domain).")
        String provider = "";

        @Option(names = "--force", description = "Add them although nobody at the provider could claim them now.")
        boolean force;

        @Override
        public void run() {
            PersonBody.Preparation body = new PersonBody.Preparation(
                    address.strip(),
                    Optional.of(LocalGroups.keys(groups)),
                    Optional.of(provider),
                    Optional.of(true).filter(_ -> force));
            PersonBody.Prepared answer = Bodies.read(send("prepare", body), PersonBody.Prepared.class);
            say(LocalGroups.describe(answer.person()) + "; " + answer.notice());
        }
    }

    @Command(
            name = "merge",
            description =
                    "Give an invited person's devices, groups and rules to the same person at a provider, and delete the invited one. Also moves a person from the built-in provider to the company's.")
    static final class Merge implements Runnable {
        @Parameters(
                index = "0",
                paramLabel = "INVITED",
                description =
                        "Id or name of the invited person. Their grants and SSH keys end. One with an account at the built-in provider stays instead, keeps them, is logged out, and logs in as PERSON from then on.")
        String invited = "";

        @Parameters(
                index = "1",
                paramLabel = "PERSON",
                description = "Id or name of the person who logs in at a provider.")
        String known = "";

        @Option(
                names = "--provider",
                paramLabel = "NAME",
                description = "Confirm PERSON's provider, if another one may own the invited person's name or address.")
        String provider = "";

        @Option(names = "--force", description = "Merge although the person gains a right that neither of the two has.")
        boolean force;

        @Override
        public void run() {
            PersonBody.Merge body = new PersonBody.Merge(
                    invited,
                    known,
                    Optional.of(provider).filter(name -> !name.isEmpty()),
                    Optional.of(true).filter(_ -> force));
            PersonBody person = Bodies.read(send("merge", body), PersonBody.class);
            say(LocalGroups.describe(person) + "; devices: " + person.devices().size()
                    + ", which all need logins at the provider from now on");
        }
    }

    private static JsonNode send(String operation, Record body) {
        return SavedLogin.load().client().network("POST", "people/" + operation, Bodies.json(body));
    }

    private static void say(String line) {
        Invocation.out().println(TerminalText.line(line));
    }
}
