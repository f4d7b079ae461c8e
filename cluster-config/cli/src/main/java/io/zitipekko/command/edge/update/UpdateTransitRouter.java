package io.zitipekko.command.edge.update;

import io.zitipekko.command.edge.Change;
import io.zitipekko.command.edge.Given;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code edge update transit-router}. */
@Command(name = "transit-router", description = "Change a router without an edge.")
final class UpdateTransitRouter extends Change.Tagged {
    @Option(names = "--cost", description = "Cost of the router, 0 to 65535.")
    @Nullable
    Integer cost;

    @Option(
            names = "--no-traversal",
            arity = "0..1",
            fallbackValue = "true",
            description = "Use the router only as the last router of a circuit: true (default) or false.")
    @Nullable
    Boolean noTraversal;

    @Option(
            names = "--disabled",
            arity = "0..1",
            fallbackValue = "true",
            description = "Refuse the router's connections to controllers: true (default) or false.")
    @Nullable
    Boolean disabled;

    @Override
    public void run() {
        change(
                client(),
                "transit-routers",
                new Given(JSON.createObjectNode())
                        .put("cost", cost)
                        .put("noTraversal", noTraversal)
                        .put("disabled", disabled)
                        .body());
    }
}
