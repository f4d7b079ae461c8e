package io.zitipekko.command.local;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.CommandFailure;
import io.zitipekko.node.agent.TunnelerClient;
import io.zitipekko.sdk.json.JsonText;
import java.util.Optional;

/** The commands' requests to a tunneler. Each call blocks, and returns nothing if no tunneler runs. */
public final class LocalTunneler {
    /** What a tunneler can be asked. The names are on the wire, between releases. */
    public enum Request {
        /** Its process id, the state directory of {@code up}, and the names and files of its identities. */
        ABOUT,
        STATUS,
        SERVICES,
        /** The steps from a program of this machine to the tunneler. */
        MACHINE,
        /** Those, and the steps from there to the service. */
        EXPLAIN,
        PING,
        /** How a program gets to an address: by which proxy, or without one. */
        CONNECT,
        /** Why the identity for an address cannot log in, and what to do. The text is empty if it can. */
        REFUSAL,
        /** The local ports that users have asked for. Only the tunneler's owner and root may add and remove one. */
        FORWARDS,
        ADD_FORWARD,
        REMOVE_FORWARD,
        /** What a command needs to reach a service without interception. */
        WAY,
        /** Its {@link NetworkRow}s. */
        NETWORKS,
        /** Gives names to another network. Only for the tunneler's owner and root. */
        MOVE_NAMES,
        /** The SSO logins, if the caller owns the tunneler. The following requests are only for its owner. */
        LOGINS,
        LOGIN_TICKET,
        RENEW,
        /** Lists the identity's access requests, or makes or ends one. */
        ACCESS_REQUESTS
    }

    private LocalTunneler() {}

    public static Optional<JsonNode> ask(Request request) {
        return ask(request, "", "");
    }

    /**
     * @param address empty for the service's first
     * @throws CommandFailure with the tunneler's reason, if it has no response
     */
    public static Optional<JsonNode> ask(Request request, String service, String address) {
        ObjectNode question = JsonNodeFactory.instance
                .objectNode()
                .put("request", request.name())
                .put("service", service)
                .put("address", address);
        return TunnelerClient.ask(JsonText.of(question)).map(LocalTunneler::data);
    }

    /** @throws CommandFailure also if no tunneler runs */
    public static JsonNode require(Request request, ObjectNode arguments) {
        return TunnelerClient.ask(JsonText.of(arguments.deepCopy().put("request", request.name())))
                .map(LocalTunneler::data)
                .orElseThrow(() -> new CommandFailure(UpIdentity.notRunning()));
    }

    /** @throws CommandFailure with the tunneler's reason, if the response has no data */
    static JsonNode data(String response) {
        JsonNode json = JsonText.orMissing(response);
        if (!json.has("data")) {
            throw new CommandFailure(json.path("error").asText("the tunneler is busy: try again"));
        }
        return json.path("data");
    }
}
