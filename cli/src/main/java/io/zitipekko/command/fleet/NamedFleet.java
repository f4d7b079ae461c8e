package io.zitipekko.command.fleet;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.bodies.FleetBody;
import io.zitipekko.bodies.json.Bodies;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.transport.text.ProgramName;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** Finds a fleet by the name or id that a user gives. */
final class NamedFleet {
    private NamedFleet() {}

    /** @throws CommandFailure if there is no such fleet */
    static FleetBody find(ManagementClient client, String named) {
        String quoted = ManagementClient.quoted(named);
        String filter = URLEncoder.encode("name=" + quoted + " or id=" + quoted, StandardCharsets.UTF_8);
        JsonNode found = client.fabric("GET", "fleets?filter=" + filter, null);
        if (found.isEmpty()) {
            throw new CommandFailure(
                    "no fleet has the name or id '" + named + "': see '" + ProgramName.typed() + " fabric fleet list'");
        }
        return Bodies.read(found.get(0), FleetBody.class);
    }

    /** The path of a fleet in the fabric API. */
    static String path(ManagementClient client, String named) {
        return "fleets/" + find(client, named).entity().id();
    }
}
