package io.zitipekko.actors.router.inspection;

import static io.zitipekko.bodies.json.SharedMapper.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.router.circuit.SdkRelay;
import io.zitipekko.actors.router.forwarder.CircuitRoutes;
import io.zitipekko.actors.router.forwarder.Destination;
import io.zitipekko.actors.router.forwarder.Forwarder;
import io.zitipekko.actors.router.forwarder.LocalEnd;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.xgress.CircuitId;
import io.zitipekko.transport.xgress.XgressAddress;
import io.zitipekko.transport.xgress.end.EndStatus;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The state of one circuit at this router, in OpenZiti's form: its ways, its ends with their buffers, and its links. */
final class CircuitInspection {
    /** Controllers wait some seconds for the whole answer. */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    /** The state of an end is short. An SDK that sends a longer text must not fill the router's memory. */
    private static final int MAX_STATE_LENGTH = 16 << 10;

    private CircuitInspection() {}

    /**
     * Empty for an unknown circuit. The stage never fails: an SDK that does not tell its state is an entry in
     * {@code errors}.
     *
     * @param link describes the link at an address; empty for an address that is no link
     */
    static Optional<CompletionStage<String>> of(
            Forwarder forwarder, String id, Function<XgressAddress, Optional<ObjectNode>> link) {
        if (id.isEmpty() || id.length() > CircuitId.MAX_LENGTH) {
            return Optional.empty();
        }
        return forwarder.routes(new CircuitId(id)).map(circuit -> tell(forwarder, circuit, link));
    }

    private static CompletionStage<String> tell(
            Forwarder forwarder, CircuitRoutes circuit, Function<XgressAddress, Optional<ObjectNode>> link) {
        ObjectNode out = JSON.createObjectNode().put("circuitId", circuit.id().value());
        ObjectNode forwards = out.putObject("forwards");
        circuit.ways().forEach((from, to) -> forwards.put(from.value(), to.value()));
        ObjectNode ends = out.putObject("xgressDetails");
        ObjectNode links = out.putObject("relatedEntities").putObject("link");
        ArrayNode errors = out.putArray("errors");
        Map<XgressAddress, SdkRelay> relays = new HashMap<>();
        for (XgressAddress address : circuit.ends().keySet()) {
            link.apply(address).ifPresent(json -> links.set(address.value(), json));
            Optional<Destination> found = forwarder.destination(address);
            if (found.orElse(null) instanceof SdkRelay relay) {
                relays.put(address, relay);
            } else if (found.orElse(null) instanceof LocalEnd end) {
                end.status().ifPresent(status -> ends.set(address.value(), end(address, status)));
            }
        }
        // The answers of the SDKs arrive on other threads, one after the other. So the rest is complete before.
        String name = "circuit:" + circuit.id();
        CompletionStage<ObjectNode> all = CompletableFuture.completedStage(out);
        for (Map.Entry<XgressAddress, SdkRelay> relay : relays.entrySet()) {
            String address = relay.getKey().value();
            all = all.thenCombine(
                    relay.getValue().inspect(name, TIMEOUT).handle((answer, _) -> state(name, answer)),
                    (sum, state) -> {
                        if (state.isPresent()) {
                            ends.set(address, state.get().put("address", address));
                        } else {
                            errors.add("the SDK at " + address + " did not report the state of its circuit end");
                        }
                        return sum;
                    });
        }
        return all.thenApply(ObjectNode::toString);
    }

    /** The state in an SDK's answer; empty if there is none. */
    private static Optional<ObjectNode> state(String name, @Nullable Message answer) {
        if (answer == null || answer.body().size() > MAX_STATE_LENGTH) {
            return Optional.empty();
        }
        try {
            return JSON.readTree(answer.bodyText()).path("values").path(name) instanceof ObjectNode state
                    ? Optional.of(state)
                    : Optional.empty();
        } catch (JsonProcessingException notJson) {
            return Optional.empty();
        }
    }

    static ObjectNode end(XgressAddress address, EndStatus status) {
        try {
            return ((ObjectNode) JSON.readTree(status.json())).put("address", address.value());
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("the state of an end is always JSON", e);
        }
    }
}
