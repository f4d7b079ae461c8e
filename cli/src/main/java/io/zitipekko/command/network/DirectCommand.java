package io.zitipekko.command.network;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.bodies.DirectPathsBody;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code direct}: the network's switch for direct paths. */
@Command(
        name = "direct",
        description = "Turn direct paths on or off for the whole network, or show whether they are on."
                + " With them, data bypasses the routers, and the two ends learn each other's addresses.")
public final class DirectCommand implements Runnable {
    private static final String PATH = "direct-paths";

    @Parameters(arity = "0..1", paramLabel = "on|off", description = "The new state.")
    @Nullable
    String wanted;

    @Override
    public void run() {
        if (wanted != null && !wanted.matches("on|off")) {
            throw new CommandFailure("'" + wanted + "' is no state of direct paths (expected: on or off)");
        }
        ManagementClient client = SavedLogin.load().client();
        JsonNode state = client.getOwn(PATH);
        if (wanted != null) {
            state = client.call("PUT", PATH, Bodies.json(new DirectPathsBody.Request(wanted.equals("on"))))
                    .path("data");
        }
        Invocation.out().println("Direct paths are " + describe(Bodies.read(state, DirectPathsBody.class)));
    }

    private static String describe(DirectPathsBody state) {
        if (state.strict()) {
            return "off, because the network is strict. 'direct on' turns them on anyway.";
        }
        return state.enabled()
                ? "on. New connections between verified ends look for one."
                : "off. All data passes through the routers.";
    }
}
