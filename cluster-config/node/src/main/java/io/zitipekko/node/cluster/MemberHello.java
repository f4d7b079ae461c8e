package io.zitipekko.node.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.node.NodeException;
import java.util.Map;

/**
 * The names of a controller, as it tells them to another one.
 *
 * @param id its node id
 * @param address {@code host:port} of its port for other controllers
 */
public record MemberHello(String id, String address) {
    /** The answer to {@link MemberCall.Meet}. */
    public ObjectNode json() {
        return CallLine.object().put("id", id).put("address", address);
    }

    Map<String, String> addressById() {
        return Map.of(id, address);
    }

    static MemberHello of(JsonNode answer) {
        MemberHello met = new MemberHello(
                answer.path("id").asText(), answer.path("address").asText());
        if (met.id().isBlank() || met.address().isBlank()) {
            throw new NodeException("that controller sent neither id nor address: does it run the same version?");
        }
        return met;
    }
}
