package io.zitipekko.command.edge.login;

import io.zitipekko.command.Table;
import io.zitipekko.command.WithoutLogin;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.Launcher;
import java.nio.file.Files;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code edge use} and {@code login use}. */
@Command(
        name = "use",
        description = "Choose the saved login that later commands use, or list the saved logins.",
        footer = {"", "To keep a login for each network, give it a name: 'login -i NAME'."})
@WithoutLogin
public final class UseCommand implements Runnable {
    @Parameters(arity = "0..1", paramLabel = "NAME", description = "Name of a saved login (default: list them).")
    @Nullable
    String name;

    @Override
    public void run() {
        if (name != null) {
            LoginFiles.use(name);
            Invocation.out()
                    .println("later commands use the login '" + name + "'"
                            + (Files.exists(LoginFiles.of(name))
                                    ? " at " + SavedLogin.load(name).url()
                                    : ", which does not exist yet: run '" + Launcher.typed() + " login HOST:PORT'"));
            return;
        }
        String current = LoginFiles.current();
        Table table = new Table("NAME", "CURRENT", "READ-ONLY", "CONTROLLER");
        for (String each : LoginFiles.names()) {
            SavedLogin login = SavedLogin.load(each);
            table.add(each, each.equals(current) ? "yes" : "no", login.readOnly() ? "yes" : "no", login.url());
        }
        table.print(Invocation.out());
    }
}
