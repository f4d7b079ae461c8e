package io.zitipekko.actors.controller.event;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes each event to all subscribers, in order and on the publisher's thread. Costs almost nothing without
 * subscribers. Subscribers must not block; one that writes events needs a bounded queue of its own. If a subscriber
 * throws, the exception is logged and the subscription continues.
 */
public final class EventBus {
    private static final Logger LOG = LoggerFactory.getLogger(EventBus.class);

    private final List<Consumer<? super Event>> subscribers = new CopyOnWriteArrayList<>();

    private final List<String> awaited = new CopyOnWriteArrayList<>();

    /** Passes an event to all subscribers. Never throws. */
    public void publish(Event event) {
        Objects.requireNonNull(event, "event");
        for (Consumer<? super Event> subscriber : subscribers) {
            try {
                subscriber.accept(event);
            } catch (RuntimeException e) {
                LOG.warn("event subscriber failed on {}", event, e);
            }
        }
    }

    /** Subscribes to all later events. */
    public Subscription subscribe(Consumer<? super Event> subscriber) {
        Objects.requireNonNull(subscriber, "subscriber");
        // Each call creates its own object, so that the same consumer may subscribe twice and end the subscriptions
        // separately.
        Consumer<? super Event> entry = event -> subscriber.accept(event);
        subscribers.add(entry);
        return () -> subscribers.remove(entry);
    }

    /** Subscribes to all later events of one kind. */
    public <E extends Event> Subscription subscribe(Class<E> kind, Consumer<? super E> subscriber) {
        Objects.requireNonNull(kind, "kind");
        return subscribe(event -> {
            if (kind.isInstance(event)) {
                subscriber.accept(kind.cast(event));
            }
        });
    }

    /** Subscribes to all later events, and names those that it waits for. Some cost work, which is done only then. */
    public Subscription subscribe(List<String> namespaces, Consumer<? super Event> subscriber) {
        Subscription subscription = subscribe(subscriber);
        AtomicBoolean open = new AtomicBoolean(true);
        awaited.addAll(namespaces);
        return () -> {
            if (open.getAndSet(false)) {
                subscription.close();
                namespaces.forEach(awaited::remove);
            }
        };
    }

    /** Whether a subscriber has named this namespace. */
    public boolean isAwaited(String namespace) {
        return awaited.contains(namespace);
    }

    /** Ends a subscription when closed. Idempotent. */
    public interface Subscription extends AutoCloseable {
        @Override
        void close();
    }
}
