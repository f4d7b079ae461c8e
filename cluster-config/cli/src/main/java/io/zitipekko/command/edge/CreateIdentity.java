package io.zitipekko.command.edge;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.CommandFailure;
import io.zitipekko.management.ManagementClient;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code edge create identity}. */
@Command(name = "identity", description = "Create an identity and its one-time enrollment token.")
final class CreateIdentity extends Creation.Tagged {
    private static final Set<String> KINDS = Set.of("device", "service", "user");

    @Mixin
    Named named = new Named();

    @Parameters(index = "1", arity = "0..1", hidden = true)
    @Nullable
    String second;

    @Mixin
    Attributes attributes = new Attributes();

    @Mixin
    JwtFile jwt = new JwtFile();

    @Option(
            names = {"-A", "--admin"},
            description = "Make it an administrator of the network.")
    boolean admin;

    @Option(
            names = "--updb",
            paramLabel = "USER",
            description = "Enroll with this user name and a password instead of a certificate.")
    String user = "";

    @Option(
            names = "--external-id",
            description =
                    "Name of the identity in tokens of identity providers and in certificates of other authorities.")
    String externalId = "";

    @Option(
            names = "--permissions",
            split = ",",
            description = "What the identity may administer, e.g. service,config.read (default: nothing).")
    List<String> permissions = List.of();

    @Option(
            names = {"-P", "--auth-policy"},
            description = "Authentication policy (name or id; default: default).")
    String authPolicy = "";

    @Option(
            names = {"-p", "--default-hosting-precedence"},
            converter = Choice.Precedence.class,
            description = "Precedence of the services that it hosts: default, required or failed.")
    String precedence = "";

    @Option(
            names = {"-c", "--default-hosting-cost"},
            description = "Cost of the services that it hosts, 0 to 65535.")
    int cost;

    @Mixin
    Creation.ServiceHosting services = new Creation.ServiceHosting();

    @Mixin
    Creation.AppData appData = new Creation.AppData();

    @Override
    public void run() {
        String name = name();
        jwt.requireWritable(this);
        ManagementClient client = client();
        String method = user.isBlank() ? "ott" : "updb";
        ObjectNode body =
                JSON.createObjectNode().put("name", name).put("type", "Default").put("isAdmin", admin);
        body.set("roleAttributes", texts(attributes.attributes));
        if (user.isBlank()) {
            body.putObject("enrollment").put(method, true);
        } else {
            body.putObject("enrollment").put(method, user.strip());
        }
        if (!externalId.isEmpty()) {
            body.put("externalId", externalId);
        }
        if (!permissions.isEmpty()) {
            body.set("permissions", texts(permissions));
        }
        if (!authPolicy.isEmpty()) {
            body.put("authPolicyId", client.resolve("auth-policies", authPolicy));
        }
        hosting(client, body);
        appData.addTo(body);
        String id = create("identities", body);
        JsonNode enrollment = client.get("identities/" + id).path("enrollment");
        jwt.write(enrollment.path(method).path("jwt").asText(), this);
    }

    /** Guides for OpenZiti up to version 1.6 have the kind of identity before the name. It has no effect there either. */
    private String name() {
        if (second == null) {
            return named.name;
        }
        if (!KINDS.contains(named.name)) {
            throw new CommandFailure("too many arguments: '" + second + "' (write a name with spaces in quotes)");
        }
        return second;
    }

    private void hosting(ManagementClient client, ObjectNode body) {
        if (!precedence.isEmpty()) {
            body.put("defaultHostingPrecedence", precedence);
        }
        if (cost != 0) {
            body.put("defaultHostingCost", cost);
        }
        services.addTo(body, client);
    }
}
