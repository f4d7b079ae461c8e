package io.zitipekko.actors.controller.raft.member;

import io.zitipekko.actors.model.Model;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Listeners that learn the present values at once, and each later one in order. Thread-safe. */
final class Listeners<T> {
    private static final Logger LOG = LoggerFactory.getLogger(Listeners.class);

    private final List<Consumer<T>> all = new ArrayList<>();

    synchronized Model.Subscription add(Consumer<T> listener, Supplier<Collection<T>> present) {
        all.add(listener);
        present.get().forEach(value -> tell(listener, value));
        return () -> remove(listener);
    }

    private synchronized void remove(Consumer<T> listener) {
        all.remove(listener);
    }

    /** @param change makes the change that the listeners learn of */
    synchronized void tell(T value, Runnable change) {
        change.run();
        List.copyOf(all).forEach(listener -> tell(listener, value));
    }

    private static <T> void tell(Consumer<T> listener, T value) {
        try {
            listener.accept(value);
        } catch (RuntimeException e) {
            LOG.error("a listener failed on '{}'", value, e);
        }
    }
}
