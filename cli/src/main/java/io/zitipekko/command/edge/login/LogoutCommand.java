package io.zitipekko.command.edge.login;

import io.zitipekko.command.credentials.AccountChoice;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import java.nio.file.Files;
import picocli.CommandLine.Command;

/** {@code edge logout}: ends and forgets the saved session. */
@Command(name = "logout", description = "Log out and delete the saved session.")
public final class LogoutCommand implements Runnable {
    @Override
    public void run() {
        SavedLogin saved = SavedLogin.load();
        if (Files.notExists(saved.file())) {
            throw new CommandFailure("root has no saved login, and needs none on the server's machine");
        }
        AccountChoice.ofAdministrator().demand();
        saved.end();
        Invocation.out().println("logged out of " + saved.url());
    }
}
