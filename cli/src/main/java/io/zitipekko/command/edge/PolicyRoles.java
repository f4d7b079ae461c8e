package io.zitipekko.command.edge;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.management.ManagementException;
import io.zitipekko.terminal.Invocation;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** One option with the roles by which a policy selects a type of entity, for create and update. */
public abstract class PolicyRoles {
    private final String field;
    private final String collection;

    @Nullable
    List<String> roles;

    private PolicyRoles(String field, String collection) {
        this.field = field;
        this.collection = collection;
    }

    /** Adds the roles if the user gave the option. Replaces each {@code @name}, because the API accepts only ids. */
    public void addTo(ObjectNode body, ManagementClient client) {
        if (roles != null) {
            new Given(body)
                    .put(
                            field,
                            roles.stream()
                                    .map(String::strip)
                                    .map(role -> role.startsWith("@")
                                            ? "@" + client.resolve(collection, role.substring(1))
                                            : role)
                                    .toList());
        }
    }

    /** Adds the roles of a new policy, which are empty without the option. */
    void addToNew(ObjectNode body, ManagementClient client) {
        body.putArray(field);
        addTo(body, client);
    }

    /** Warns of each side of a stored policy that selects nothing, which is usually a typo in a role attribute. */
    public static void warnIfIdle(ManagementClient client, String policies, String id, PolicyRoles... sides) {
        String policy = policies + "/" + id;
        try {
            JsonNode stored = client.get(policy);
            for (PolicyRoles side : sides) {
                JsonNode roles = stored.path(side.field);
                boolean checks = side instanceof PostureChecks;
                if ((checks && roles.isEmpty())
                        || !client.list(policy + "/" + side.collection, "true limit 1")
                                .path("data")
                                .isEmpty()) {
                    continue;
                }
                Invocation.err()
                        .println("warning: the policy selects no " + side.collection.replace('-', ' ')
                                + (checks ? ", so it checks no device: " : ", so it has no effect yet: ")
                                + (roles.isEmpty() ? "it has no " + side.field : "none matches " + roles));
            }
        } catch (ManagementException e) {
            // The policy is stored, so the command must not fail.
            Invocation.err().println("warning: cannot check what the policy selects: " + e.getMessage());
        }
    }

    public static final class Identities extends PolicyRoles {
        public Identities() {
            super("identityRoles", "identities");
        }

        @Option(
                names = "--identity-roles",
                split = ",",
                paramLabel = "ROLE",
                description = "Identity roles, e.g. #clients,@alice or #all; '' for none.")
        void set(List<String> given) {
            roles = given;
        }
    }

    public static final class Services extends PolicyRoles {
        public Services() {
            super("serviceRoles", "services");
        }

        @Option(
                names = "--service-roles",
                split = ",",
                paramLabel = "ROLE",
                description = "Service roles, e.g. #web,@mail or #all; '' for none.")
        void set(List<String> given) {
            roles = given;
        }
    }

    public static final class EdgeRouters extends PolicyRoles {
        public EdgeRouters() {
            super("edgeRouterRoles", "edge-routers");
        }

        @Option(
                names = "--edge-router-roles",
                split = ",",
                paramLabel = "ROLE",
                description = "Edge router roles, e.g. #eu,@r1 or #all; '' for none.")
        void set(List<String> given) {
            roles = given;
        }
    }

    public static final class PostureChecks extends PolicyRoles {
        public PostureChecks() {
            super("postureCheckRoles", "posture-checks");
        }

        @Option(
                names = {"-p", "--posture-check-roles"},
                split = ",",
                paramLabel = "ROLE",
                description = "Roles of the posture checks that a device must pass, e.g. #managed; '' for none.")
        void set(List<String> given) {
            roles = given;
        }
    }
}
