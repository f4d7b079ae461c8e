package io.zitipekko.command.edge;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.AllowedNamesOption;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that edge routers and transit routers share, for create and update. */
public final class RouterFields {
    @Option(
            names = "--cost",
            description = "Router cost, 0 to 65535. Circuits take the path with the lowest total cost.")
    @Nullable
    Integer cost;

    @Option(
            names = "--no-traversal",
            arity = "0..1",
            fallbackValue = "true",
            description = "Let circuits start or terminate at this router, but never pass through it.")
    @Nullable
    Boolean noTraversal;

    @Option(
            names = "--disabled",
            arity = "0..1",
            fallbackValue = "true",
            description = "Disable the router: controllers reject its connections.")
    @Nullable
    Boolean disabled;

    @Mixin
    AllowedNamesOption allowedNames = new AllowedNamesOption();

    /** Adds the options that the user gave. */
    public Given addTo(ObjectNode body) {
        allowedNames.addTo(body);
        return new Given(body).put("cost", cost).put("noTraversal", noTraversal).put("disabled", disabled);
    }
}
