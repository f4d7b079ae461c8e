package io.zitipekko.actors.controller.fabric.circuit;

import static io.zitipekko.bodies.json.SharedMapper.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.controller.fabric.circuit.dial.RoutePlan;
import io.zitipekko.transport.xgress.CircuitId;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The circuits of a router, from its answer to an inspection. The text differs between routers, but contains the id of
 * each circuit as a word. JSON also tells which ends have closed.
 *
 * @param words all words of the answer
 * @param missing the addresses without an end or a link
 * @param idle the time without data of each circuit, in seconds and more
 */
record RouterCircuits(Set<String> words, Set<String> missing, Map<String, Duration> idle) {
    /** The client's end appears at its router when the answer to the dial has arrived there. */
    private static final Duration OPENS_WITHIN = Duration.ofSeconds(10);

    static RouterCircuits parse(String text) {
        Set<String> missing = new HashSet<>();
        Map<String, Duration> idle = new HashMap<>();
        for (Map.Entry<String, JsonNode> circuit : json(text).path("circuits").properties()) {
            JsonNode detail = circuit.getValue();
            for (Map.Entry<String, JsonNode> address :
                    detail.path("destinations").properties()) {
                if (address.getValue().asText().equals("missing")) {
                    missing.add(address.getKey());
                }
            }
            idle.put(circuit.getKey(), duration(detail.path("timeSinceActivity").asText()));
        }
        return new RouterCircuits(new HashSet<>(Arrays.asList(text.split("[^A-Za-z0-9._-]+"))), missing, idle);
    }

    private static JsonNode json(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException _) {
            return JSON.missingNode();
        }
    }

    /** Reads Go's form, such as {@code 1h2m3.4s}. Shorter times, such as {@code 12ms}, count as none. */
    private static Duration duration(String text) {
        try {
            return Duration.parse("PT" + text.toUpperCase(Locale.ROOT));
        } catch (DateTimeParseException _) {
            return Duration.ZERO;
        }
    }

    boolean has(CircuitId circuit) {
        return words.contains(circuit.value());
    }

    Duration idle(CircuitId circuit) {
        return idle.getOrDefault(circuit.value(), Duration.ZERO);
    }

    /** Whether an end of the circuit at this router has closed. */
    boolean hasClosedEnd(RoutePlan plan, Instant openedAt, Instant now) {
        return missing.contains(plan.egressAddress())
                || missing.contains(plan.ingressAddress())
                        && openedAt.plus(OPENS_WITHIN).isBefore(now);
    }
}
