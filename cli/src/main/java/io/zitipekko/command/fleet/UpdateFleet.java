package io.zitipekko.command.fleet;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.bodies.FleetBody;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.command.AllowedNamesOption;
import io.zitipekko.command.RoleAttributes;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Invocation;
import java.time.Instant;
import java.util.Optional;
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
        ObjectNode body = Bodies.json(new FleetBody.Patch(
                Optional.empty(),
                Optional.empty(),
                Optional.ofNullable(limit).map(Long::valueOf),
                Optional.ofNullable(expires).map(when -> When.parse("--expires", when, Instant.now())),
                Optional.ofNullable(attributes.given()).map(_ -> attributes.orEmpty()),
                allowedNames.given()));
        if (body.isEmpty()) {
            throw new CommandFailure(
                    "nothing to update: pass --limit, --expires, --role-attributes or --allowed-names");
        }
        ManagementClient client = SavedLogin.load().client();
        client.fabric("PATCH", NamedFleet.path(client, fleet), body);
        Invocation.out().println("updated fleet " + fleet);
    }
}
