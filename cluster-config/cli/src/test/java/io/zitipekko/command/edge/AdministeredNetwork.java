package io.zitipekko.command.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.command.CommandLines;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.local.LocalNetwork;
import io.zitipekko.local.NetworkHome;
import io.zitipekko.transport.address.FreePorts;
import java.nio.file.Path;
import java.time.Clock;
import org.jspecify.annotations.Nullable;

/** A controller of ours, at which an administrator is logged in with the command line. */
public final class AdministeredNetwork {
    static final String PASSWORD = "edge-commands";

    private AdministeredNetwork() {}

    public static LocalNetwork start(Path folder) {
        return start(folder, 1);
    }

    /** @param routers the number of routers that get a config file; none is started */
    static LocalNetwork start(Path folder, int routers) {
        NetworkHome home = new NetworkHome(folder.resolve("network"), FreePorts.neighbors(1 + routers), routers);
        LocalNetwork network = new LocalNetwork(home, Clock.systemUTC());
        try {
            home.prepare();
            network.startNewController("admin", PASSWORD);
            network.login("admin", PASSWORD);
            System.setProperty(SavedLogin.FOLDER, folder.toString());
            assertThat(CommandLines.run("edge", "login", home.apiUrl(), "-u", "admin", "-p", PASSWORD, "-y"))
                    .isZero();
            return network;
        } catch (RuntimeException | Error e) {
            stop(network);
            throw e;
        }
    }

    /** @param network null if its start failed */
    public static void stop(@Nullable LocalNetwork network) {
        System.clearProperty(SavedLogin.FOLDER);
        if (network != null) {
            network.close();
        }
    }
}
