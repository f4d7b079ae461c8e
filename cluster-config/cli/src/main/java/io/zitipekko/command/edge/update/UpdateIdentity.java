package io.zitipekko.command.edge.update;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.edge.Change;
import io.zitipekko.command.edge.Choice;
import io.zitipekko.command.edge.Creation;
import io.zitipekko.command.edge.Given;
import io.zitipekko.management.ManagementClient;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code edge update identity}. */
@Command(name = "identity", description = "Change an identity.")
final class UpdateIdentity extends Change.Tagged {
    @Option(
            names = {"-a", "--role-attributes"},
            split = ",",
            description = "New role attributes; '' for none.")
    @Nullable
    List<String> attributes;

    @Option(
            names = {"-P", "--auth-policy"},
            description = "Authentication policy (name or id).")
    @Nullable
    String authPolicy;

    @Option(
            names = {"-x", "--external-id"},
            description =
                    "Name of the identity in tokens of identity providers and in certificates of other authorities.")
    @Nullable
    String externalId;

    @Option(
            names = "--permissions",
            split = ",",
            description = "What the identity may administer, e.g. service,config.read; '' for nothing.")
    @Nullable
    List<String> permissions;

    @Option(
            names = {"-c", "--default-hosting-cost"},
            description = "Cost of the services that it hosts, 0 to 65535.")
    @Nullable
    Integer cost;

    @Option(
            names = {"-p", "--default-hosting-precedence"},
            converter = Choice.Precedence.class,
            description = "Precedence of the services that it hosts: default, required or failed.")
    @Nullable
    String precedence;

    @Mixin
    Creation.ServiceHosting services = new Creation.ServiceHosting();

    @Mixin
    Creation.AppData appData = new Creation.AppData();

    @Override
    public void run() {
        ManagementClient client = client();
        ObjectNode body = new Given(JSON.createObjectNode())
                .put("roleAttributes", attributes)
                .put("authPolicyId", authPolicy == null ? null : client.resolve("auth-policies", authPolicy))
                .put("externalId", externalId)
                .put("permissions", permissions)
                .put("defaultHostingCost", cost)
                .put("defaultHostingPrecedence", precedence)
                .body();
        services.addTo(body, client);
        appData.addTo(body);
        change(client, "identities", body);
    }
}
