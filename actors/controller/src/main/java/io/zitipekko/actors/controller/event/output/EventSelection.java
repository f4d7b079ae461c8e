package io.zitipekko.actors.controller.event.output;

import io.zitipekko.actors.controller.event.Event;
import java.time.Instant;
import java.util.List;

/** The events that one reader wants, as JSON, for readers that bring their own queue. Thread-safe. */
public final class EventSelection {
    private final EventJson json;
    private final List<EventSubscription> subscriptions;

    /** @param nodeId id of this controller, the source of the events */
    public EventSelection(String nodeId, List<EventSubscription> subscriptions) {
        this.json = new EventJson(nodeId);
        this.subscriptions = List.copyOf(subscriptions);
    }

    /**
     * An event for a reader.
     *
     * @param type its namespace, as subscribed to
     */
    public record Line(String type, byte[] json) {}

    /** Cheap enough for the thread that publishes the event. */
    public boolean wants(Event event) {
        return subscriptions.stream().anyMatch(subscription -> subscription.wants(event));
    }

    /** The event for each subscription that selects it. A router's report has many lines. */
    public List<Line> lines(Event event) {
        return subscriptions.stream()
                .filter(subscription -> subscription.wants(event))
                .flatMap(subscription ->
                        json.lines(event, subscription).stream().map(line -> new Line(subscription.streamedAs(), line)))
                .toList();
    }

    /** Tells the reader that it misses events. */
    public Line dropped(long count, Instant now) {
        return new Line("events.dropped", json.dropped(count, now));
    }

    /** The namespaces of its subscriptions. */
    public List<String> types() {
        return subscriptions.stream().map(EventSubscription::type).distinct().toList();
    }
}
