package io.zitipekko.command.network;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import picocli.CommandLine.Command;

/** {@code unexpose}. */
@Command(name = "unexpose", description = "Delete a service with everything that 'expose' created for it.")
public final class UnexposeCommand extends ServiceCommand {
    @Override
    ObjectNode request() {
        ObjectNode request = NetworkApi.request();
        request.putArray("unexpose").add(service);
        return request;
    }

    @Override
    void conclude(JsonNode report) {
        PlanOutput.println("Deleted " + service + " with its configs and policies.");
    }
}
