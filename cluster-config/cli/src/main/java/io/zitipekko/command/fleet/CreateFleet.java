package io.zitipekko.command.fleet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.edge.login.SavedLogin;
import io.zitipekko.pki.PkiFolder;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code fabric fleet create}. */
@Command(name = "create", description = "Make a fleet and the token with which its routers enroll.")
final class CreateFleet implements Runnable {
    @Parameters(index = "0", paramLabel = "NAME", description = "Name of the fleet.")
    String name = "";

    @Option(
            names = {"-a", "--role-attributes"},
            split = ",",
            description = "Role attributes of each router, by which policies select it as #attribute.")
    List<String> attributes = List.of();

    @Option(names = "--limit", description = "Largest number of routers (default: ${DEFAULT-VALUE}).")
    int limit = 50;

    @Option(
            names = "--until",
            paramLabel = "WHEN",
            description = "End of the token: a date such as 2030-12-31, or a duration such as 24h"
                    + " (default: ${DEFAULT-VALUE}).")
    String until = "168h";

    @Option(
            names = {"-o", "--jwt-output-file"},
            description = "Write the token to this file (default: print it).")
    Path file = Path.of("");

    @Override
    public void run() {
        Instant end = When.parse("--until", until, Instant.now());
        if (!file.toString().isEmpty()) {
            PkiFolder.requireWritable(file);
        }
        ObjectNode body = JsonNodeFactory.instance
                .objectNode()
                .put("name", name)
                .put("limit", limit)
                .put("expiresAt", end.toString());
        ArrayNode roles = body.putArray("roleAttributes");
        attributes.stream().map(String::strip).filter(role -> !role.isEmpty()).forEach(roles::add);
        JsonNode made = SavedLogin.load().client().fabric("POST", "fleets", body);
        FleetToken.print(made.path("enrollmentJwt").asText(""), file);
        System.err.println("fleet " + name + " takes up to " + limit + " routers until " + end);
    }
}
