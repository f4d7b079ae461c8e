package io.zitipekko.actors.controller.event.output;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.controller.event.fabric.MetricsEvent;
import io.zitipekko.actors.controller.event.fabric.UsageEvent;
import io.zitipekko.transport.metrics.Metric;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Converts routers' reports to events in OpenZiti's format: one for each measurement or circuit (protocol/06 section 8.2). */
final class MetricsJson {
    private static final int METRICS_VERSION = 3;

    private MetricsJson() {}

    /** @param begin makes an event with the fields that all events have */
    static List<ObjectNode> metrics(MetricsEvent event, EventSubscription wanted, Supplier<ObjectNode> begin) {
        List<ObjectNode> out = new ArrayList<>();
        for (Metric m : event.measurements()) {
            Map<String, Number> values = new TreeMap<>(m.values());
            values.keySet()
                    .removeIf(
                            key -> !wanted.wantsMetric(m.source(), m.name() + "." + (key.equals("value") ? "" : key)));
            if (values.isEmpty()) {
                continue;
            }
            ObjectNode json = begin.get();
            json.put("metric_type", m.type().json()).put("source_id", m.source());
            if (!m.entity().isEmpty()) {
                json.put("source_entity_id", m.entity());
            }
            json.put("version", METRICS_VERSION).put("metric", m.name());
            ObjectNode numbers = json.putObject("metrics");
            values.forEach((key, value) -> {
                if (value instanceof Double number) {
                    numbers.put(key, number);
                } else {
                    numbers.put(key, value.longValue());
                }
            });
            if (!m.tags().isEmpty()) {
                tags(json, m.tags());
            }
            out.add(json.put("source_event_id", event.id()));
        }
        return out;
    }

    /** Version 2 has an event for each direction of a circuit, version 3 one for the circuit. */
    static List<ObjectNode> usage(UsageEvent event, EventSubscription wanted, Supplier<ObjectNode> begin) {
        List<ObjectNode> out = new ArrayList<>();
        for (UsageEvent.Circuit circuit : event.circuits()) {
            if (wanted.version() == EventSubscription.USAGE_BY_CIRCUIT) {
                Map<String, Long> bytes = new TreeMap<>(circuit.bytes());
                if (!wanted.include().isEmpty()) {
                    bytes.keySet().retainAll(wanted.include());
                }
                if (!bytes.isEmpty()) {
                    ObjectNode json = begin.get()
                            .put("version", wanted.version())
                            .put("source_id", event.routerId())
                            .put("circuit_id", circuit.id());
                    bytes.forEach(json.putObject("usage")::put);
                    out.add(interval(json, event, circuit));
                }
            } else {
                new TreeMap<>(circuit.bytes())
                        .forEach((kind, bytes) -> out.add(interval(
                                begin.get()
                                        .put("version", wanted.version())
                                        .put("event_type", "usage." + kind)
                                        .put("source_id", event.routerId())
                                        .put("circuit_id", circuit.id())
                                        .put("usage", bytes),
                                event,
                                circuit)));
            }
        }
        return out;
    }

    private static ObjectNode interval(ObjectNode json, UsageEvent event, UsageEvent.Circuit circuit) {
        json.put("interval_start_utc", event.start())
                .put("interval_length", event.length().toSeconds());
        tags(json, circuit.tags());
        return json;
    }

    private static void tags(ObjectNode json, Map<String, String> tags) {
        new TreeMap<>(tags).forEach(json.putObject("tags")::put);
    }
}
