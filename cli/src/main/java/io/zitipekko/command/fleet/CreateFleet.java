package io.zitipekko.command.fleet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.AllowedNamesOption;
import io.zitipekko.command.Formerly;
import io.zitipekko.command.Invocation;
import io.zitipekko.command.JwtOutput;
import io.zitipekko.command.RoleAttributes;
import io.zitipekko.command.edge.login.SavedLogin;
import java.time.Instant;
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

    @Formerly("--until")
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
        ObjectNode body = JsonNodeFactory.instance
                .objectNode()
                .put("name", name)
                .put("limit", limit)
                .put("expiresAt", end.toString());
        attributes.orEmpty().forEach(body.putArray("roleAttributes")::add);
        allowedNames.addTo(body);
        JsonNode made = SavedLogin.load().client().fabric("POST", "fleets", body);
        FleetToken.print(made.path("enrollmentJwt").asText(""), jwt);
        Invocation.err().println("fleet " + name + " accepts up to " + limit + " routers; its token expires at " + end);
    }
}
