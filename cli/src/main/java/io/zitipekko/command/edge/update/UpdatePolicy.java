package io.zitipekko.command.edge.update;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.edge.Change;
import io.zitipekko.command.edge.Choice;
import io.zitipekko.command.edge.Given;
import io.zitipekko.command.edge.PolicyRoles;
import io.zitipekko.management.ManagementClient;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code edge update} for the three kinds of policy that connect identities, services and edge routers. */
abstract class UpdatePolicy extends Change.Tagged {
    @Option(
            names = {"-s", "--semantic"},
            converter = Choice.Semantic.class,
            description = "AnyOf matches entities with any of the role attributes, AllOf those with all of them.")
    @Nullable
    String semantic;

    void update(String collection, PolicyRoles... roles) {
        ManagementClient client = client();
        ObjectNode body = new Given(JSON.objectNode()).put("semantic", semantic).body();
        for (PolicyRoles each : roles) {
            each.addTo(body, client);
        }
        complete(body);
        String id = client.resolve(collection, entity);
        send(client, collection, id, body);
        PolicyRoles.warnIfIdle(client, collection, id, roles);
    }

    @Command(name = "service-policy", aliases = "sp", description = "Update a service policy.")
    static final class OfServices extends UpdatePolicy {
        @Mixin
        PolicyRoles.Identities identities = new PolicyRoles.Identities();

        @Mixin
        PolicyRoles.Services services = new PolicyRoles.Services();

        @Mixin
        PolicyRoles.PostureChecks checks = new PolicyRoles.PostureChecks();

        @Override
        public void run() {
            update("service-policies", identities, services, checks);
        }
    }

    @Command(name = "edge-router-policy", aliases = "erp", description = "Update an edge router policy.")
    static final class OfEdgeRouters extends UpdatePolicy {
        @Mixin
        PolicyRoles.Identities identities = new PolicyRoles.Identities();

        @Mixin
        PolicyRoles.EdgeRouters routers = new PolicyRoles.EdgeRouters();

        @Override
        public void run() {
            update("edge-router-policies", identities, routers);
        }
    }

    @Command(
            name = "service-edge-router-policy",
            aliases = "serp",
            description = "Update a service edge router policy.")
    static final class OfServicesAtEdgeRouters extends UpdatePolicy {
        @Mixin
        PolicyRoles.Services services = new PolicyRoles.Services();

        @Mixin
        PolicyRoles.EdgeRouters routers = new PolicyRoles.EdgeRouters();

        @Override
        public void run() {
            update("service-edge-router-policies", services, routers);
        }
    }
}
