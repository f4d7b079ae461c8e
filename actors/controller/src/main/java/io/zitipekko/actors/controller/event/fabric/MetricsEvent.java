package io.zitipekko.actors.controller.event.fabric;

import io.zitipekko.actors.controller.event.Event;
import io.zitipekko.transport.metrics.Metric;
import java.time.Instant;
import java.util.List;

/**
 * A router reported its measurements.
 *
 * @param id random id of the report
 * @param routerId the router
 * @param measurements without the usage of circuits
 * @param repeated whether another controller writes the events of this report
 */
public record MetricsEvent(Instant at, String id, String routerId, List<Metric> measurements, boolean repeated)
        implements Event {
    /** About the bytes of one measurement with its values. */
    private static final long MEASUREMENT = 500;

    public MetricsEvent {
        measurements = List.copyOf(measurements);
    }

    @Override
    public long weight() {
        return measurements.size() * MEASUREMENT;
    }

    @Override
    public String namespace() {
        return "metrics";
    }

    @Override
    public String eventType() {
        return "reported";
    }
}
