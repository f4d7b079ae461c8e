package io.zitipekko.actors.router.inspection;

import static io.zitipekko.bodies.json.SharedMapper.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.router.ControllerId;
import io.zitipekko.actors.router.circuit.SdkRelay;
import io.zitipekko.actors.router.edge.EdgeConnection;
import io.zitipekko.actors.router.forwarder.Forwarder;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.edge.EdgeContentType;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.text.Explanation;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Asks SDKs for the circuits that end in them (protocol/02 section 13). Some SDKs do not answer. Their circuits are listed as {@code unknown}, which
 * OpenZiti's routers do not have.
 */
final class SdkCircuits {
    /** Controllers wait a minute for the whole answer. */
    private static final Duration TIMEOUT = Duration.ofMillis(4800);

    /** An SDK that sends a longer answer must not fill the router's memory. */
    private static final int MAX_ANSWER_LENGTH = 64 << 10;

    private static final int MAX_CIRCUIT_LENGTH = 4 << 10;

    private final Forwarder forwarder;

    SdkCircuits(Forwarder forwarder) {
        this.forwarder = forwarder;
    }

    /** Asks all SDKs at once. The stage never fails. */
    CompletionStage<String> ask(Collection<EdgeConnection> channels) {
        ObjectNode out = JSON.createObjectNode();
        out.putObject("circuits");
        out.putArray("unknown");
        out.putArray("errors");
        CompletionStage<ObjectNode> all = CompletableFuture.completedStage(out);
        for (EdgeConnection channel : channels) {
            List<SdkRelay> relayed = List.copyOf(channel.relayed());
            if (!relayed.isEmpty()) {
                all = all.thenCombine(
                        channel.channel()
                                .request(Lane.HIGH, question(), TIMEOUT)
                                .handle((answer, failure) -> Answer.of(answer, failure, relayed.size())),
                        (sum, answer) -> add(sum, channel, relayed, answer));
            }
        }
        return all.thenApply(ObjectNode::toString);
    }

    private static Message question() {
        Headers headers = Headers.builder()
                .strings(EdgeHeader.INSPECT_REQUESTED_VALUES, List.of("circuits"))
                .build();
        return Message.of(EdgeContentType.INSPECT_REQUEST, headers, ByteString.emptyByteString());
    }

    /** @param circuits null without a usable answer */
    record Answer(@Nullable JsonNode circuits, String fault) {
        static Answer of(@Nullable Message message, @Nullable Throwable failure, int expected) {
            if (message == null) {
                return new Answer(null, failure == null ? "no response" : Explanation.of(failure));
            }
            if (message.body().size() > MAX_ANSWER_LENGTH + (long) MAX_CIRCUIT_LENGTH * expected) {
                return new Answer(
                        null, "the response has " + message.body().size() + " bytes for " + expected + " circuits");
            }
            try {
                JsonNode circuits = JSON.readTree(message.bodyText()).at("/values/circuits/circuits");
                return circuits.isObject()
                        ? new Answer(circuits, "")
                        : new Answer(null, "the response has no circuits");
            } catch (JsonProcessingException _) {
                return new Answer(null, "the response is not JSON");
            }
        }
    }

    private ObjectNode add(ObjectNode sum, EdgeConnection channel, List<SdkRelay> relayed, Answer answer) {
        String identity =
                channel.session().map(session -> session.identityId().value()).orElse("");
        JsonNode told = answer.circuits();
        if (told == null) {
            ((ArrayNode) sum.get("errors"))
                    .add("unable to get circuits from identity '" + identity + "': " + answer.fault());
        }
        for (SdkRelay relay : relayed) {
            String circuit = relay.circuit().value();
            if (told == null) {
                ((ArrayNode) sum.get("unknown")).add(circuit);
            } else if (told.has(circuit)) {
                ((ObjectNode) sum.get("circuits"))
                        .putObject(identity + "/" + relay.connId() + "/" + circuit)
                        .put("identityId", identity)
                        .put("circuitId", circuit)
                        .put(
                                "ctrlId",
                                forwarder
                                        .owner(relay.circuit())
                                        .map(ControllerId::value)
                                        .orElse(""));
            }
        }
        return sum;
    }
}
