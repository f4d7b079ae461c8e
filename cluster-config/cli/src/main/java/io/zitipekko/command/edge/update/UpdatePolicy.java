package io.zitipekko.command.edge.update;

import io.zitipekko.command.edge.Change;
import io.zitipekko.command.edge.Choice;
import io.zitipekko.command.edge.Given;
import io.zitipekko.management.ManagementClient;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code edge update} for the three kinds of policy that connect identities, services and edge routers. */
abstract class UpdatePolicy extends Change.Tagged {
    @Option(
            names = {"-s", "--semantic"},
            converter = Choice.Semantic.class,
            description = "AnyOf: an entity needs one of the listed attributes. AllOf: it needs all.")
    @Nullable
    String semantic;

    Given given() {
        return new Given(JSON.createObjectNode()).put("semantic", semantic);
    }

    @Command(name = "service-policy", aliases = "sp", description = "Change which identities dial or host services.")
    static final class OfServices extends UpdatePolicy {
        @Option(
                names = "--identity-roles",
                split = ",",
                description = "New identities by role attribute or name, e.g. #clients,@alice or #all; '' for none.")
        @Nullable
        List<String> identities;

        @Option(
                names = "--service-roles",
                split = ",",
                description = "New services by role attribute or name, e.g. #web,@mail or #all; '' for none.")
        @Nullable
        List<String> services;

        @Option(
                names = {"-p", "--posture-check-roles"},
                split = ",",
                description = "New posture checks that the identity's device must pass, e.g. #managed; '' for none.")
        @Nullable
        List<String> checks;

        @Override
        public void run() {
            ManagementClient client = client();
            change(
                    client,
                    "service-policies",
                    given().put("identityRoles", roles(client, "identities", identities))
                            .put("serviceRoles", roles(client, "services", services))
                            .put("postureCheckRoles", roles(client, "posture-checks", checks))
                            .body());
        }
    }

    @Command(
            name = "edge-router-policy",
            aliases = "erp",
            description = "Change which identities connect to which edge routers.")
    static final class OfEdgeRouters extends UpdatePolicy {
        @Option(
                names = "--identity-roles",
                split = ",",
                description = "New identities by role attribute or name, e.g. #clients,@alice or #all; '' for none.")
        @Nullable
        List<String> identities;

        @Option(
                names = "--edge-router-roles",
                split = ",",
                description = "New edge routers by role attribute or name, e.g. #eu,@r1 or #all; '' for none.")
        @Nullable
        List<String> routers;

        @Override
        public void run() {
            ManagementClient client = client();
            change(
                    client,
                    "edge-router-policies",
                    given().put("identityRoles", roles(client, "identities", identities))
                            .put("edgeRouterRoles", roles(client, "edge-routers", routers))
                            .body());
        }
    }

    @Command(
            name = "service-edge-router-policy",
            aliases = "serp",
            description = "Change which edge routers carry which services.")
    static final class OfServicesAtEdgeRouters extends UpdatePolicy {
        @Option(
                names = "--service-roles",
                split = ",",
                description = "New services by role attribute or name, e.g. #web,@mail or #all; '' for none.")
        @Nullable
        List<String> services;

        @Option(
                names = "--edge-router-roles",
                split = ",",
                description = "New edge routers by role attribute or name, e.g. #eu,@r1 or #all; '' for none.")
        @Nullable
        List<String> routers;

        @Override
        public void run() {
            ManagementClient client = client();
            change(
                    client,
                    "service-edge-router-policies",
                    given().put("serviceRoles", roles(client, "services", services))
                            .put("edgeRouterRoles", roles(client, "edge-routers", routers))
                            .body());
        }
    }
}
