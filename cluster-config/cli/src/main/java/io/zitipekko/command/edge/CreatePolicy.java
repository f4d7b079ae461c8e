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

    ObjectNode body() {
        return JSON.createObjectNode().put("name", named.name).put("semantic", semantic);
    }

    @Command(name = "service-policy", aliases = "sp", description = "Allow identities to dial or to host services.")
    static final class OfServices extends CreatePolicy {
        @Parameters(
                index = "1",
                paramLabel = "Dial|Bind",
                converter = Choice.PolicyType.class,
                description = "Dial: use services as client. Bind: host services.")
        String type = "";

        @Option(
                names = "--identity-roles",
                split = ",",
                description = "Identities by role attribute or name, e.g. #clients,@alice or #all.")
        List<String> identities = List.of();

        @Option(
                names = "--service-roles",
                split = ",",
                description = "Services by role attribute or name, e.g. #web,@mail or #all.")
        List<String> services = List.of();

        @Option(
                names = {"-p", "--posture-check-roles"},
                split = ",",
                description = "Posture checks that the identity's device must pass, e.g. #managed.")
        List<String> checks = List.of();

        @Override
        public void run() {
            ManagementClient client = client();
            ObjectNode body = body().put("type", type);
            body.set("identityRoles", roles(client, "identities", identities));
            body.set("serviceRoles", roles(client, "services", services));
            body.set("postureCheckRoles", roles(client, "posture-checks", checks));
            create("service-policies", body);
        }
    }

    @Command(name = "edge-router-policy", aliases = "erp", description = "Allow identities to connect to edge routers.")
    static final class OfEdgeRouters extends CreatePolicy {
        @Option(
                names = "--identity-roles",
                split = ",",
                description = "Identities by role attribute or name, e.g. #clients,@alice or #all.")
        List<String> identities = List.of();

        @Option(
                names = "--edge-router-roles",
                split = ",",
                description = "Edge routers by role attribute or name, e.g. #eu,@r1 or #all.")
        List<String> routers = List.of();

        @Override
        public void run() {
            ManagementClient client = client();
            ObjectNode body = body();
            body.set("identityRoles", roles(client, "identities", identities));
            body.set("edgeRouterRoles", roles(client, "edge-routers", routers));
            create("edge-router-policies", body);
        }
    }

    @Command(
            name = "service-edge-router-policy",
            aliases = "serp",
            description = "Allow edge routers to carry services.")
    static final class OfServicesAtEdgeRouters extends CreatePolicy {
        @Option(
                names = "--service-roles",
                split = ",",
                description = "Services by role attribute or name, e.g. #web,@mail or #all.")
        List<String> services = List.of();

        @Option(
                names = "--edge-router-roles",
                split = ",",
                description = "Edge routers by role attribute or name, e.g. #eu,@r1 or #all.")
        List<String> routers = List.of();

        @Override
        public void run() {
            ManagementClient client = client();
            ObjectNode body = body();
            body.set("serviceRoles", roles(client, "services", services));
            body.set("edgeRouterRoles", roles(client, "edge-routers", routers));
            create("service-edge-router-policies", body);
        }
    }
}
