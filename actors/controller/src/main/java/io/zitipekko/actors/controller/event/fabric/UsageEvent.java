package io.zitipekko.actors.controller.event.fabric;

import io.zitipekko.actors.controller.event.Event;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The bytes that circuits moved through a router in one interval. An output writes a line for each circuit.
 *
 * @param start begin of the interval in Unix seconds
 * @param length of the interval
 */
public record UsageEvent(Instant at, String routerId, long start, Duration length, List<Circuit> circuits)
        implements Event {
    /** About the bytes of one circuit with its tags. */
    private static final long CIRCUIT = 500;

    public UsageEvent {
        circuits = List.copyOf(circuits);
    }

    /**
     * The traffic of one circuit.
     *
     * @param tags the circuit's tags: ids of client, host and service
     * @param bytes by place and direction, e.g. {@code ingress.rx}
     */
    public record Circuit(String id, Map<String, String> tags, Map<String, Long> bytes) {
        /** More than a router can move in a report's interval. Keeps sums from overflowing. */
        private static final long MAX_BYTES = 1L << 44;

        /** The bytes of one kind, as far as they can be true. */
        public long bounded(String kind) {
            return Math.max(0, Math.min(bytes.getOrDefault(kind, 0L), MAX_BYTES));
        }
    }

    @Override
    public long weight() {
        return circuits.size() * CIRCUIT;
    }

    @Override
    public String namespace() {
        return "usage";
    }

    @Override
    public String eventType() {
        return "reported";
    }
}
