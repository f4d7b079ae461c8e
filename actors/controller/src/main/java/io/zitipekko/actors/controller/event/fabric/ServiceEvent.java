package io.zitipekko.actors.controller.event.fabric;

import io.zitipekko.actors.controller.event.Event;
import java.time.Duration;
import java.time.Instant;

/**
 * The number of dials with the same outcome within an interval. {@code eventType}: {@code service.dial.success}, {@code service.dial.fail} and so on
 * (protocol/06 section 8.2).
 *
 * @param terminatorId empty if no terminator was dialed
 */
public record ServiceEvent(
        Instant at,
        String eventType,
        String serviceId,
        String terminatorId,
        long count,
        Instant intervalStart,
        Duration interval)
        implements Event {
    @Override
    public String namespace() {
        return "service";
    }
}
