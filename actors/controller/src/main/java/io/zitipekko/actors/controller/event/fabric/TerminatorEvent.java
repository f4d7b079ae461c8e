package io.zitipekko.actors.controller.event.fabric;

import io.zitipekko.actors.controller.event.Event;
import io.zitipekko.actors.model.entity.Terminator;
import java.time.Instant;

/**
 * A terminator was created, updated or deleted. {@code eventType}: {@code created}, {@code updated}, {@code deleted}.
 */
public record TerminatorEvent(Instant at, String eventType, Terminator terminator) implements Event {
    @Override
    public String namespace() {
        return "terminator";
    }
}
