package io.zitipekko.actors.controller.fabric.circuit.dial;

import io.zitipekko.actors.controller.event.EventBus;
import io.zitipekko.actors.controller.event.fabric.CircuitEvent;
import io.zitipekko.actors.controller.event.fabric.ServiceEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Counts the dials of each service by their outcome, and publishes the counts as {@link ServiceEvent}s at the end of each interval. Costs memory only
 * for what was dialed within the interval. Thread-safe.
 */
public final class DialCounts {
    public static final Duration INTERVAL = Duration.ofMinutes(1);
    /** Clients choose services freely, so failed dials could name very many. Those beyond this number are not counted. */
    private static final int MAX_COUNT = 100_000;

    private static final String FAIL = "service.dial.fail";
    private static final String OTHER = "service.dial.error_other";
    /**
     * Failures that only the host's router reports. They count as {@value #FAIL}, too, so that one alert covers all of
     * them.
     */
    private static final Set<String> HOST_FAILURES = Set.of(
            "ROUTER_ERR_DIAL_TIMED_OUT",
            "ROUTER_ERR_CONN_REFUSED",
            "ROUTER_ERR_INVALID_TERMINATOR",
            "ROUTER_ERR_MISCONFIGURED_TERMINATOR",
            "ROUTER_ERR_REJECTED_BY_APPLICATION",
            "ROUTER_ERR_DNS_RESOLUTION_FAILED",
            "ROUTER_ERR_PORT_NOT_ALLOWED");

    private record Outcome(String type, String service, String terminator) {}

    private final EventBus events;
    private Map<Outcome, Long> counts = new HashMap<>();
    private Instant since;

    public DialCounts(EventBus events, Instant now) {
        this.events = events;
        this.since = now;
        events.subscribe(CircuitEvent.class, this::count);
    }

    private synchronized void count(CircuitEvent circuit) {
        String type = type(circuit);
        if (type == null) {
            return;
        }
        String terminator = circuit.terminatorId() == null ? "" : circuit.terminatorId();
        count(circuit, type, type.equals(OTHER) ? "" : terminator);
        if (!type.equals(FAIL) && HOST_FAILURES.contains(String.valueOf(circuit.failureCause()))) {
            count(circuit, FAIL, terminator);
        }
    }

    private void count(CircuitEvent circuit, String type, String terminator) {
        String service = circuit.serviceId().substring(circuit.serviceId().indexOf('@') + 1);
        Outcome outcome = new Outcome(type, service, terminator);
        if (counts.size() < MAX_COUNT || counts.containsKey(outcome)) {
            counts.merge(outcome, 1L, Long::sum);
        }
    }

    private static @Nullable String type(CircuitEvent circuit) {
        if (circuit.eventType().equals("created")) {
            return "service.dial.success";
        }
        String cause = circuit.failureCause();
        if (!circuit.eventType().equals("failed") || cause == null) {
            return null;
        }
        return switch (cause) {
            case "ROUTER_RESPONSE_TIMEOUT" -> "service.dial.timeout";
            case "ROUTER_ERR_DIAL_TIMED_OUT" -> "service.dial.terminator.timeout";
            case "ROUTER_ERR_CONN_REFUSED" -> "service.dial.terminator.connection_refused";
            case "ROUTER_ERR_INVALID_TERMINATOR" -> "service.dial.terminator.invalid";
            case "ROUTER_ERR_MISCONFIGURED_TERMINATOR" -> "service.dial.terminator.misconfigured";
            case "ROUTER_ERR_REJECTED_BY_APPLICATION",
                    "ROUTER_ERR_DNS_RESOLUTION_FAILED",
                    "ROUTER_ERR_PORT_NOT_ALLOWED" -> OTHER;
            default -> circuit.terminatorId() == null ? OTHER : FAIL;
        };
    }

    /** Ends the interval. */
    public void publish(Instant now) {
        Map<Outcome, Long> ended;
        Instant start;
        synchronized (this) {
            ended = counts;
            counts = new HashMap<>();
            start = since;
            since = now;
        }
        ended.forEach((outcome, count) -> events.publish(new ServiceEvent(
                now, outcome.type(), outcome.service(), outcome.terminator(), count, start, INTERVAL)));
    }
}
