package io.zitipekko.command.sso;

import io.zitipekko.bodies.PersonBody;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.command.LocalGroups;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.TerminalText;
import java.io.PrintStream;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sso account}. */
@Command(
        name = "account",
        description =
                "Give a person an account at the built-in provider, and print the link with which they set its password and TOTP app.")
final class AccountCommand implements Runnable {
    @Parameters(
            paramLabel = "NAME",
            description =
                    "The name with which they log in. Somebody whom you have invited keeps their devices and groups.")
    String name = "";

    @Option(
            names = "--group",
            paramLabel = "GROUP",
            split = LocalGroups.COMMA,
            splitSynopsisLabel = ",",
            description = "Their groups, in place of those that they have. Repeatable.")
    @Nullable
    List<String> groups;

    @Option(names = "--admin", negatable = true, description = "Whether they administer the network.")
    @Nullable
    Boolean admin;

    @Option(
            names = "--reset",
            description = "End their password, their TOTP app and all their logins, and print a new link.")
    boolean reset;

    @Option(
            names = "--force",
            description = "Take the name of a deleted person, and with it their accounts in web apps.")
    boolean force;

    @Override
    public void run() {
        send(
                SavedLogin.load().client(),
                new PersonBody.AccountRequest(
                        name,
                        Optional.ofNullable(groups).map(LocalGroups::keys),
                        Optional.ofNullable(admin),
                        Optional.of(reset),
                        Optional.of(true).filter(_ -> force)));
    }

    static void send(ManagementClient client, PersonBody.AccountRequest request) {
        PersonBody.AccountAnswer answer = Bodies.read(
                client.network("POST", "people/account", Bodies.json(request)), PersonBody.AccountAnswer.class);
        PrintStream out = Invocation.out();
        PersonBody person = answer.person();
        out.println(TerminalText.line("'" + person.name() + "' is "
                + (answer.administrator() ? "an administrator, and " : "")
                + (person.groups().isEmpty() ? "in no group" : "in these groups: " + String.join(", ", person.groups()))
                + "."));
        if (request.reset().orElse(false)) {
            out.println("Their earlier link, password, TOTP app, logins and invitations have ended, if they had any.");
        } else if (answer.replaced()) {
            out.println("Their earlier link has ended.");
        }
        answer.link()
                .ifPresent(
                        link -> out.println("With this link they set a password and a TOTP app. It works once, until "
                                + answer.expiresAt().orElseThrow().truncatedTo(ChronoUnit.SECONDS)
                                + ", for whoever has it:\n  " + TerminalText.line(link)));
    }
}
