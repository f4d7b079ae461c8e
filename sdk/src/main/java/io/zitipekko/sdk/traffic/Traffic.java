package io.zitipekko.sdk.traffic;

import io.zitipekko.sdk.Internal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.BidiFlow;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.util.ByteString;

/** The counters of one context. Thread-safe. */
@Internal
public final class Traffic {
    /** An application may dial names that its users have typed. */
    static final int MAX_SERVICES = 200;

    /** Stands for all further services. */
    static final String OTHER = "(other)";

    private record Key(String service, boolean hosted) {}

    // Guarded by this.
    private final Map<Key, ServiceTraffic> services = new HashMap<>();
    private final List<Consumer<ServiceTraffic>> listeners = new ArrayList<>();

    /** Counts each materialization of this flow, which dials the service. */
    public <T> Flow<ByteString, ByteString, CompletionStage<T>> dialed(
            String service, Flow<ByteString, ByteString, CompletionStage<T>> connection) {
        ServiceTraffic counters = of(new Key(service, false));
        return BidiFlow.fromGraph(new CountingStage(counters))
                .join(
                        connection,
                        (closed, dial) -> dial.whenComplete((_, failure) -> {
                            if (failure == null) {
                                counters.onOpen(closed);
                            } else {
                                counters.failed().increment();
                            }
                        }));
    }

    /** Counts an accepted connection, and materializes its end. */
    public Flow<ByteString, ByteString, CompletionStage<Done>> hosted(
            String service, Flow<ByteString, ByteString, NotUsed> connection) {
        ServiceTraffic counters = of(new Key(service, true));
        return BidiFlow.fromGraph(new CountingStage(counters)).join(connection, (closed, _) -> {
            counters.onOpen(closed);
            return closed;
        });
    }

    /** Tells the listener of each service that has counters, now and later. It must not block. */
    public synchronized void forEachService(Consumer<ServiceTraffic> listener) {
        listeners.add(listener);
        services.values().forEach(listener);
    }

    private synchronized ServiceTraffic of(Key wanted) {
        Key key = services.size() < MAX_SERVICES || services.containsKey(wanted)
                ? wanted
                : new Key(OTHER, wanted.hosted());
        ServiceTraffic known = services.get(key);
        if (known != null) {
            return known;
        }
        ServiceTraffic added = new ServiceTraffic(key.service(), key.hosted());
        services.put(key, added);
        listeners.forEach(listener -> listener.accept(added));
        return added;
    }
}
