package io.zitipekko.actors.controller.event;

import java.time.Instant;

/**
 * An event of the model at a controller that does not lead. The leader writes it to the outputs, so that the outputs of all
 * controllers together have it once. The history and event streams want it at every controller.
 */
public record FollowerCopy(Event event) implements Event {

    /** The event inside a copy, or any other event itself. */
    public static Event unwrap(Event event) {
        return event instanceof FollowerCopy copy ? copy.event : event;
    }

    @Override
    public Instant at() {
        return event.at();
    }

    @Override
    public String namespace() {
        return event.namespace();
    }

    @Override
    public String eventType() {
        return event.eventType();
    }
}
