package io.zitipekko.command.fleet;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.AllowedNamesOption;
import io.zitipekko.command.CommandFailure;
import io.zitipekko.command.Formerly;
import io.zitipekko.command.Invocation;
import io.zitipekko.command.RoleAttributes;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.management.ManagementClient;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code fabric fleet update}. */
@Command(
        name = "update",
        description = "Update a fleet. Omitted options keep their values; new role attributes apply only to"
                + " routers that enroll later.")
final class UpdateFleet implements Runnable {
    @Parameters(paramLabel = "FLEET", description = "Name or id of the fleet.")
    String fleet = "";

    @Option(names = "--limit", paramLabel = "N", description = "Maximum number of routers.")
    @Nullable
    Integer limit;

    @Formerly("--until")
    @Option(
            names = "--expires",
            paramLabel = "WHEN",
            description = "When the token expires: a date such as 2030-12-31, or a duration such as 24h.")
    @Nullable
    String expires;

    @Mixin
    RoleAttributes attributes = new RoleAttributes();

    @Mixin
    AllowedNamesOption allowedNames = new AllowedNamesOption();

    @Override
    public void run() {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        if (limit != null) {
            body.put("limit", limit);
        }
        if (expires != null) {
            body.put(
                    "expiresAt", When.parse("--expires", expires, Instant.now()).toString());
        }
        if (attributes.given() != null) {
            attributes.orEmpty().forEach(body.putArray("roleAttributes")::add);
        }
        allowedNames.addTo(body);
        if (body.isEmpty()) {
            throw new CommandFailure(
                    "nothing to update: pass --limit, --expires, --role-attributes or --allowed-names");
        }
        ManagementClient client = SavedLogin.load().client();
        client.fabric("PATCH", NamedFleet.path(client, fleet), body);
        Invocation.out().println("updated fleet " + fleet);
    }
}
