package io.zitipekko.command.cluster;

import io.zitipekko.bodies.RestoreBody;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.TerminalText;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ops confirm-restore}. */
@Command(
        name = "confirm-restore",
        description =
                "Show what a restored network lacks, and let it serve everybody again. First end the access that has ended"
                        + " since the backup.")
final class ConfirmRestore implements Runnable {
    private static final String PATH = "unconfirmed-restores";

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask for confirmation.")
    boolean yes;

    @Override
    public void run() {
        ManagementClient client = SavedLogin.load().client();
        List<RestoreBody> restores = client.getOwn(PATH)
                .valueStream()
                .map(restore -> Bodies.read(restore, RestoreBody.class))
                .toList();
        if (restores.isEmpty()) {
            Invocation.out().println("no restore awaits a confirmation");
            return;
        }
        restores.forEach(ConfirmRestore::print);
        Invocation.out()
                .println("Administrators: "
                        + TerminalText.line(String.join(", ", restores.getLast().administrators())));
        Invocation.out()
                .println(
                        "Before you confirm, end again whatever access should not come back, for example with 'revoke'.");
        Confirmation.require(yes);
        restores.forEach(restore -> client.call("POST", PATH + "/" + restore.id() + "/confirm", null));
        Invocation.out().println("confirmed: the network serves everybody again");
    }

    private static void print(RestoreBody restore) {
        Invocation.out()
                .println("All changes from " + restore.backupAt() + " to " + restore.restoredAt()
                        + " are missing. Access that ended in that time may be back:");
        restore.reasons().forEach(reason -> Invocation.out().println("  " + TerminalText.line(reason)));
    }
}
