package io.zitipekko.command.up;

import io.zitipekko.actors.tunneler.tproxy.Tproxy;
import io.zitipekko.command.CommandFailure;
import io.zitipekko.command.Invocation;
import io.zitipekko.command.local.LocalTunneler;
import io.zitipekko.command.local.UpFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code down}: ends what {@code up} runs, and with {@code --forget} also removes what it has stored. */
@Command(name = "down", description = "Disconnect: stop what 'up' runs, also its systemd service. 'up' connects again.")
public final class DownCommand implements Callable<Integer> {
    @Option(
            names = "--home",
            paramLabel = "FOLDER",
            description = "The state directory of 'up' (default: that of the running tunneler, or the usual one).")
    @Nullable
    Path folder;

    @Option(
            names = "--forget",
            description = "Also delete the keys and the service. To join again, you need a new token.")
    boolean forget;

    @Override
    public Integer call() throws IOException {
        UpHome home = new UpHome(folder == null ? usual() : folder);
        if (new UpFolder(home.folder()).isClosed()) {
            throw new CommandFailure(home.folder() + " belongs to another user: run this with sudo");
        }
        if (!home.exists()) {
            Invocation.out().println("'up' has left nothing in " + home.folder() + ".");
            return 0;
        }
        if (UpService.owns(home)) {
            // The service can write its lock file, so root does not signal the process that it names.
            UpService.disable(forget);
            Invocation.out().println("The service has stopped, and does not start at boot.");
        } else {
            Invocation.out().println(home.stop() ? "Disconnected." : "'up' was not running.");
        }
        Tproxy.removeLeftovers();
        if (forget) {
            new UpKeys(home).inTokens().forEach(url -> Invocation.out()
                    .println("The key at " + url + " stays: delete it with the token's own tool."));
            home.delete();
            Invocation.out()
                    .println("The keys in " + home.folder()
                            + " are deleted. The network still lists this machine, until an administrator deletes it.");
        }
        return 0;
    }

    private static Path usual() {
        UpFolder own = UpFolder.usual();
        if (new UpHome(own.path()).exists()) {
            return own.path();
        }
        return LocalTunneler.ask(LocalTunneler.Request.ABOUT)
                .map(about -> about.path("home").textValue())
                .map(Path::of)
                .orElse(UpFolder.OF_ROOT.isClosed() ? UpFolder.OF_ROOT.path() : own.path());
    }
}
