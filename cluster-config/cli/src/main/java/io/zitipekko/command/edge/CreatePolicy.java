package io.zitipekko.command.edge;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.management.ManagementClient;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code edge create} for the three kinds of policy that connect identities, services and edge routers. */
abstract class CreatePolicy extends Creation.Tagged {
    @Mixin
    Named named = new Named();

    @Option(
            names = {"-s", "--semantic"},
            converter = Choice.Semantic.class,
            description = "AnyOf: an entity needs one of the listed attributes. AllOf: it needs all (default: AnyOf).")
    String semantic = "AnyOf";

    void createPolicy(String collection, ObjectNode body, PolicyRoles... roles) {
ManagementClient client = client();
for (PolicyRoles each : roles) {
each.addToNew(body, client);
}
create(collection, body.put("name", named.name).put("semantic", semantic));
}

    @Command(name = "service-policy", aliases = "sp", description = "Allow identities to dial or to host services.")
    static final class OfServices extends CreatePolicy {
        @Parameters(
                index = "1",
                paramLabel = "Dial|Bind",
                converter = Choice.PolicyType.class,
                description = "Dial: use services as client. Bind: host services.")
        String type = "";

        @Mixin
PolicyRoles.Identities identities = new PolicyRoles.Identities();

        @Mixin
PolicyRoles.Services services = new PolicyRoles.Services();

        @Mixin
PolicyRoles.PostureChecks checks = new PolicyRoles.PostureChecks();

        @Override
        public void run() {
            createPolicy("service-policies", JSON.createObjectNode().put("type", type), identities, services, checks);
        }
    }

    @Command(name = "edge-router-policy", aliases = "erp", description = "Allow identities to connect to edge routers.")
    static final class OfEdgeRouters extends CreatePolicy {
        @Mixin
PolicyRoles.Identities identities = new PolicyRoles.Identities();

        @Mixin
PolicyRoles.EdgeRouters routers = new PolicyRoles.EdgeRouters();

        @Override
        public void run() {
            createPolicy("edge-router-policies", JSON.createObjectNode(), identities, routers);
        }
    }

    @Command(
            name = "service-edge-router-policy",
            aliases = "serp",
            description = "Allow edge routers to carry services.")
    static final class OfServicesAtEdgeRouters extends CreatePolicy {
        @Mixin
PolicyRoles.Services services = new PolicyRoles.Services();

        @Mixin
PolicyRoles.EdgeRouters routers = new PolicyRoles.EdgeRouters();

        @Override
        public void run() {
            createPolicy("service-edge-router-policies", JSON.createObjectNode(), services, routers);
        }
    }
}
