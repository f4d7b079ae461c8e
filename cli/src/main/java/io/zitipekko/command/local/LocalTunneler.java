package io.zitipekko.command.local;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.command.CommandFailure;
import io.zitipekko.node.agent.TunnelerClient;
import io.zitipekko.sdk.json.JsonText;
import java.nio.file.Path;
import java.util.List;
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
        ObjectNode question = question(request).put("service", service).put("address", address);
        return ask(question);
    }

    /** Of several tunnelers, the one that has the service gets the question. */
    private static Optional<JsonNode> ask(ObjectNode question) {
        String text = JsonText.of(question);
        String service = question.path("service").asText();
        List<Path> sockets = service.isEmpty() ? List.of() : TunnelerClient.sockets();
        String way = JsonText.of(question(Request.WAY).put("service", service));
        return sockets.stream()
                .filter(socket -> sockets.size() > 1
                        && TunnelerClient.ask(socket, way)
                                .filter(response -> JsonText.orMissing(response)
                                        .path("data")
                                        .has("intercept"))
                                .isPresent())
                .findFirst()
                .flatMap(socket -> TunnelerClient.ask(socket, text))
                .or(() -> TunnelerClient.ask(text))
                .map(LocalTunneler::data);
    }

    private static ObjectNode question(Request request) {
        return JsonNodeFactory.instance.objectNode().put("request", request.name());
    }

    /** The responses of all tunnelers that serve this user. */
    public static List<JsonNode> askAll(Request request) {
        return TunnelerClient.askAll(JsonText.of(question(request))).stream()
                .map(LocalTunneler::data)
                .toList();
    }

    /** The rows of all those tunnelers, as one array. */
    public static Optional<JsonNode> rowsOfAll(Request request) {
        return askAll(request).stream().reduce((first, more) -> ((ArrayNode) first).addAll((ArrayNode) more));
    }

    /** Asks the tunneler of this state directory. */
    public static Optional<JsonNode> ask(Path home, Request request) {
        String about = JsonText.of(question(Request.ABOUT));
        return TunnelerClient.sockets().stream()
                .filter(socket -> TunnelerClient.ask(socket, about)
                        .filter(response -> data(response).path("home").asText().equals(home.toString()))
                        .isPresent())
                .findFirst()
                .flatMap(socket -> TunnelerClient.ask(socket, JsonText.of(question(request))))
                .map(LocalTunneler::data);
    }

    /** @throws CommandFailure also if no tunneler runs */
    public static JsonNode require(Request request, ObjectNode arguments) {
        return ask(arguments.deepCopy().put("request", request.name()))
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
