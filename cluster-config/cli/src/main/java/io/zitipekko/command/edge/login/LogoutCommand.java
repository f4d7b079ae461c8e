package io.zitipekko.command.edge.login;

import io.zitipekko.command.Invocation;
import picocli.CommandLine.Command;

/** {@code edge logout}: ends and forgets the saved session. */
@Command(name = "logout", description = "Log out and delete the saved session.")
public final class LogoutCommand implements Runnable {
    @Override
    public void run() {
        SavedLogin saved = SavedLogin.load();
        saved.end();
        Invocation.out().println("logged out of " + saved.url());
    }
}
