package io.zitipekko.command.edge;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.RoleAttributes;
import io.zitipekko.management.ManagementClient;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of an identity, for create and update. */
public final class IdentityFields {
    @Mixin
    RoleAttributes attributes = new RoleAttributes();

    @Option(
            names = {"-P", "--auth-policy"},
            description = "Auth policy, by name or id (default: the policy 'default').")
    @Nullable
    String authPolicy;

    @Option(
            names = {"-x", "--external-id"},
            description = "External id, matched against external JWTs and third-party CA certificates.")
    @Nullable
    String externalId;

    @Option(
            names = "--permissions",
            split = ",",
            paramLabel = "PERMISSION",
            description =
                    "Management API permissions, e.g. service,config.read. An update replaces the list; '' clears it.")
    @Nullable
    List<String> permissions;

    @Option(
            names = {"-c", "--default-hosting-cost"},
            description = "Default cost of its terminators, 0 to 65535.")
    @Nullable
    Integer cost;

    @Option(
            names = {"-p", "--default-hosting-precedence"},
            converter = Choice.Precedence.class,
            description = "Default precedence of its terminators: default, required or failed.")
    @Nullable
    String precedence;

    @Option(
            names = "--service-costs",
            split = ",",
            paramLabel = "SERVICE=COST",
            description = "Hosting cost per service. Overrides the default.")
    Map<String, Integer> serviceCosts = new LinkedHashMap<>();

    @Option(
            names = "--service-precedences",
            split = ",",
            paramLabel = "SERVICE=PRECEDENCE",
            description = "Hosting precedence per service. Overrides the default.")
    Map<String, String> servicePrecedences = new LinkedHashMap<>();

    @Mixin
    Creation.AppData appData = new Creation.AppData();

    /** A new identity has no value to clear, so an empty variable in a script means the default. */
    void ignoreEmpty() {
        authPolicy = "".equals(authPolicy) ? null : authPolicy;
        externalId = "".equals(externalId) ? null : externalId;
        precedence = "".equals(precedence) ? null : precedence;
    }

    /** Adds the options that the user gave. */
    public ObjectNode addTo(ObjectNode body, ManagementClient client) {
        new Given(body)
                .put("roleAttributes", attributes.given())
                .put("authPolicyId", authPolicy == null ? null : client.resolve("auth-policies", authPolicy))
                .put("externalId", externalId)
                .put("permissions", permissions)
                .put("defaultHostingCost", cost)
                .put("defaultHostingPrecedence", precedence);
        serviceCosts.forEach((service, each) ->
                body.withObjectProperty("serviceHostingCosts").put(client.resolve("services", service), each));
        servicePrecedences.forEach((service, each) -> body.withObjectProperty("serviceHostingPrecedences")
                .put(client.resolve("services", service), new Choice.Precedence().convert(each)));
        appData.addTo(body);
        return body;
    }
}
