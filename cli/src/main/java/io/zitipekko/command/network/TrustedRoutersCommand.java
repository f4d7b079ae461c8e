package io.zitipekko.command.network;

import io.zitipekko.bodies.TrustedRoutersBody;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.management.ManagementException;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import io.zitipekko.terminal.TerminalText;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code trusted-routers}: the routers through which controllers vouch for OpenZiti's tunnelers. */
@Command(
        name = "trusted-routers",
        description =
                "Show or change the trusted routers. OpenZiti's tunnelers and SDKs cannot prove themselves, so they use only these for"
                        + " an encrypted service, unless the policies give them none. A server's own router is always trusted.")
public final class TrustedRoutersCommand implements Runnable {
    private static final String PATH = "trusted-routers";

    @Option(
            names = "--add",
            paramLabel = "ROUTER",
            split = ",",
            description =
                    "Trust this router until it must enroll again. It can then pose as any client without proof, or as its host.")
    List<String> added = new ArrayList<>();

    @Option(
            names = "--remove",
            paramLabel = "ROUTER",
            split = ",",
            description = "Stop trusting this router. Open connections stay.")
    List<String> removed = new ArrayList<>();

    @Override
    public void run() {
        ManagementClient client = SavedLogin.load().client();
        // OpenZiti's controller is refused before any change.
        client.getOwn(PATH);
        List<String> toAdd = paths(client, added);
        List<String> toRemove = paths(client, removed);
        toAdd.forEach(path -> change(() -> client.call("PUT", path, null)));
        toRemove.forEach(path -> change(() -> client.call("DELETE", path, null)));
        print(client.get(PATH, TrustedRoutersBody.class));
    }

    private static List<String> paths(ManagementClient client, List<String> routers) {
        return routers.stream()
                .map(router -> PATH + "/" + client.resolve("edge-routers", router))
                .toList();
    }

    /** The path and the code of a refused request would tell the user nothing. */
    private static void change(Runnable request) {
        try {
            request.run();
        } catch (ManagementException e) {
            if (e.code().equals("COULD_NOT_VALIDATE")) {
                throw new CommandFailure(TerminalText.line(e.reason()), e);
            }
            throw e;
        }
    }

    private static void print(TrustedRoutersBody state) {
        PrintStream out = Invocation.out();
        if (!state.enabled()) {
            out.println("This controller uses no trusted routers until you upgrade it.");
        }
        out.println(
                state.routers().isEmpty()
                        ? "No router is trusted, so each could pose as one of OpenZiti's tunnelers and SDKs. Add one with --add ROUTER."
                        : "The trusted routers, which carry the keys of OpenZiti's tunnelers and SDKs:");
        state.routers()
                .forEach(router -> out.println("  "
                        + TerminalText.line(router.name()
                                + (router.controller().isEmpty()
                                        ? ""
                                        : ", in the process of controller " + router.controller()))));
    }
}
