package io.zitipekko.actors.controller.event;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/**
 * The number of entities of each kind.
 *
 * @param every interval of these events. A subscription selects those with its own interval
 * @param leads whether this controller leads, or knows no leader. Most subscriptions want only its events
 */
public record EntityCountEvent(Instant at, Duration every, boolean leads, Map<String, Integer> counts)
        implements Event {
    public EntityCountEvent {
        counts = Map.copyOf(counts);
    }

    @Override
    public String namespace() {
        return "entityCount";
    }

    @Override
    public String eventType() {
        return "";
    }
}
