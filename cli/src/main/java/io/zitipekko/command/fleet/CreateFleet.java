package io.zitipekko.command.fleet;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.bodies.FleetBody;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.command.AllowedNamesOption;
import io.zitipekko.command.JwtOutput;
import io.zitipekko.command.RoleAttributes;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.terminal.Invocation;
import java.time.Instant;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code fabric fleet create}. */
@Command(name = "create", description = "Create a fleet and print its enrollment token, or write it to a file with -o.")
final class CreateFleet implements Runnable {
    @Parameters(index = "0", paramLabel = "NAME", description = "Name of the fleet.")
    String name = "";

    @Mixin
    RoleAttributes attributes = new RoleAttributes();

    @Mixin
    AllowedNamesOption allowedNames = new AllowedNamesOption();

    @Option(names = "--limit", paramLabel = "N", description = "Maximum number of routers (default: ${DEFAULT-VALUE}).")
    int limit = 50;

    @Option(
            names = "--expires",
            paramLabel = "WHEN",
            description = "When the token expires: a date such as 2030-12-31, or a duration such as 24h (default:"
                    + " ${DEFAULT-VALUE}).")
    String expires = "168h";

    @Mixin
    JwtOutput jwt = new JwtOutput();

    @Override
    public void run() {
        Instant end = When.parse("--expires", expires, Instant.now());
        jwt.requireWritable();
        FleetBody.Patch body = new FleetBody.Patch(
                Optional.empty(),
                Optional.of(name),
                Optional.of((long) limit),
                Optional.of(end),
                Optional.of(attributes.orEmpty()),
                allowedNames.given());
        JsonNode made = SavedLogin.load().client().fabric("POST", "fleets", Bodies.json(body));
        FleetToken.print(
                Bodies.read(made, FleetBody.Created.class).enrollmentJwt().orElse(""), jwt);
        Invocation.err().println("fleet " + name + " accepts up to " + limit + " routers; its token expires at " + end);
    }
}
