package io.zitipekko.command.fabric;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.zitipekko.command.JsonOutput;
import io.zitipekko.command.Subcommands;
import io.zitipekko.command.edge.Change;
import io.zitipekko.command.edge.Given;
import io.zitipekko.command.edge.RoutingFields;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.command.edge.update.UpdateTerminator;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code fabric update …}. */
@Command(name = "update", description = "Update a link, a router, a service or a terminator in the fabric.")
@Subcommands({
    FabricChange.Link.class,
    FabricChange.Router.class,
    FabricChange.Service.class,
    FabricChange.Terminator.class
})
public final class FabricChange {
    private FabricChange() {}

    @Command(name = "link", description = "Set the cost of a link, or take it out of use.")
    public static final class Link implements Runnable {
        @Parameters(paramLabel = "ID", description = "Id of the link; 'fabric list links' shows it.")
        String id = "";

        @Option(
                names = "--down",
                arity = "0..1",
                fallbackValue = "true",
                description = "Route no circuits over this link.")
        @Nullable
        Boolean down;

        @Option(
                names = "--static-cost",
                paramLabel = "COST",
                description = "Cost of the link, in addition to its latency.")
        @Nullable
        Integer cost;

        @Mixin
        JsonOutput json = new JsonOutput();

        @Override
        public void run() {
            if (down == null && cost == null) {
                throw new CommandFailure("nothing to update: add --down or --static-cost");
            }
            ManagementClient client = SavedLogin.load().client().inFabric();
            Given fields = new Given(JsonNodeFactory.instance.objectNode())
                    .put("down", down)
                    .put("staticCost", cost);
            JsonNode answer = client.patch("links", client.resolve("links", id), fields.body());
            Invocation.out().println(json.isRequested() ? JsonOutput.text(answer) : "changed link " + id);
        }
    }

    @Command(name = "router", description = "Update a router in the fabric.")
    public static final class Router extends Change {
        @Option(names = "--fingerprint", description = "SHA-1 fingerprint of the router's client certificate.")
        @Nullable
        String fingerprint;

        @Mixin
        FabricRouterFields fields = new FabricRouterFields();

        @Override
        public void run() {
            ManagementClient client = client().inFabric();
            change(
                    client,
                    "routers",
                    fields.addTo(JSON.objectNode(), client)
                            .put("fingerprint", fingerprint)
                            .body());
        }
    }

    @Command(name = "service", description = "Update a service in the fabric.")
    public static final class Service extends Change {
        @Mixin
        RoutingFields fields = new RoutingFields();

        @Override
        public void run() {
            change(
                    client().inFabric(),
                    "services",
                    fields.addTo(JSON.objectNode()).body());
        }
    }

    @Command(name = "terminator", description = "Update a terminator. 'list terminators' shows the ids.")
    public static final class Terminator extends UpdateTerminator {
        @Override
        protected ManagementClient client() {
            return super.client().inFabric();
        }
    }
}
