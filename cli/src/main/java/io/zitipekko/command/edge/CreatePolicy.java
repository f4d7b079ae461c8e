package io.zitipekko.command.edge;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.management.ManagementClient;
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
            description = "AnyOf (the default) matches entities with any of the role attributes, AllOf those with all"
                    + " of them.")
    String semantic = "AnyOf";

    void createPolicy(String collection, ObjectNode body, PolicyRoles... roles) {
        ManagementClient client = client();
        for (PolicyRoles each : roles) {
            each.addToNew(body, client);
        }
        String id = create(collection, body.put("name", named.name).put("semantic", semantic));
        PolicyRoles.warnIfIdle(client, collection, id, roles);
    }

    @Command(
            name = "service-policy",
            aliases = "sp",
            description = "Create a service policy, which lets identities dial or bind services.")
    static final class OfServices extends CreatePolicy {
        @Parameters(
                index = "1",
                paramLabel = "Dial|Bind",
                converter = Choice.PolicyType.class,
                description = "Dial: connect to services. Bind: host services.")
        String type = "";

        @Mixin
        PolicyRoles.Identities identities = new PolicyRoles.Identities();

        @Mixin
        PolicyRoles.Services services = new PolicyRoles.Services();

        @Mixin
        PolicyRoles.PostureChecks checks = new PolicyRoles.PostureChecks();

        @Override
        public void run() {
            createPolicy("service-policies", JSON.objectNode().put("type", type), identities, services, checks);
        }
    }

    @Command(
            name = "edge-router-policy",
            aliases = "erp",
            description = "Create an edge router policy, which lets identities connect to edge routers.")
    static final class OfEdgeRouters extends CreatePolicy {
        @Mixin
        PolicyRoles.Identities identities = new PolicyRoles.Identities();

        @Mixin
        PolicyRoles.EdgeRouters routers = new PolicyRoles.EdgeRouters();

        @Override
        public void run() {
            createPolicy("edge-router-policies", JSON.objectNode(), identities, routers);
        }
    }

    @Command(
            name = "service-edge-router-policy",
            aliases = "serp",
            description = "Create a service edge router policy, which makes services available on edge routers.")
    static final class OfServicesAtEdgeRouters extends CreatePolicy {
        @Mixin
        PolicyRoles.Services services = new PolicyRoles.Services();

        @Mixin
        PolicyRoles.EdgeRouters routers = new PolicyRoles.EdgeRouters();

        @Override
        public void run() {
            createPolicy("service-edge-router-policies", JSON.objectNode(), services, routers);
        }
    }
}
