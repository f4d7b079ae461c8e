package io.zitipekko.command.sso;

import io.zitipekko.bodies.PeopleSummary;
import io.zitipekko.bodies.Who;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.TerminalText;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code sso approve}. */
@Command(
        name = "approve",
        description = {
            "Let a person's browsers and new devices in again after a theft, where the provider cannot prove a fresh login.",
            "First end their sessions at the provider: any that is left gets in too."
        })
final class ApproveCommand implements Runnable {
    @Parameters(paramLabel = "WHO", description = "Name or id of a person, or group:NAME.")
    String who = "";

    @Override
    public void run() {
        List<String> approved = Bodies.read(
                        SavedLogin.load().client().network("POST", "people/approve", Bodies.json(new Who(who))),
                        PeopleSummary.Approved.class)
                .people();
        Invocation.out()
                .println(TerminalText.line(
                        approved.isEmpty()
                                ? "'" + who + "' needs no approval, so nothing was changed."
                                : "Approved " + String.join(", ", approved)
                                        + ". Whoever is logged in as them at the provider can now log in here."));
    }
}
