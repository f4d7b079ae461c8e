package io.zitipekko.command.edge.login;

import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.Launcher;
import io.zitipekko.terminal.TerminalText;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code edge login}: logs in and saves the session for later commands. */
@Command(name = "login", description = "Log in to a controller. Later commands use the saved session.")
public class LoginCommand implements Runnable {
    @Parameters(
            arity = "0..1",
            paramLabel = "URL|HOST:PORT",
            description =
                    "The network's URL, as 'up' takes it, or a controller's API address (default: the address in the"
                            + " identity file, else that of the last login, else "
                            + LoginFlags.USUAL + ").")
    String host = "";

    @Mixin
    LoginFlags flags = new LoginFlags();

    @Option(
            names = "--read-only",
            description = "Refuse every command that would change something. This prevents mistakes; the session itself"
                    + " keeps its permissions.")
    boolean readOnly;

    @Override
    public void run() {
        String name = LoginFiles.selected();
        Path file = LoginFiles.of(name);
        LoginFlags.Session session = flags.logIn(host);
        SavedLogin login = session.login().withOthers();
        Optional<String> replaced = login.otherNetworkInItsFile();
        (readOnly ? login.asReadOnly() : login).save();
        Invocation.out()
                .println("logged in to " + login.url() + TerminalText.line(session.about())
                        + (readOnly ? ", read-only" : "") + "; session saved in " + file);
        replaced.ifPresent(url -> Invocation.err()
                .println("this replaces the login to another network, at " + TerminalText.line(url)
                        + ". To keep several logins, name each with -i NAME"));
        if (!name.equals(LoginFiles.current())) {
            Invocation.out()
                    .println("to use it, add '-i " + name + "' to a command, or run '" + Launcher.typed()
                            + " login use " + name + "'");
        }
    }
}
