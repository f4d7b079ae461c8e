package io.zitipekko.actors.router.tunnel;

import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.router.circuit.TcpEnd;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The tunneler's open circuits by service, so that they end when the right to use it is lost. A circuit has two ends
 * here for a moment when the controller routes it again. Thread-safe.
 */
public final class OpenCircuits {
    private final ConcurrentHashMap<ServiceId, Set<TcpEnd>> circuits = new ConcurrentHashMap<>();

    public void opened(ServiceId service, TcpEnd end) {
        circuits.compute(service, (key, known) -> {
            Set<TcpEnd> ends = known == null ? ConcurrentHashMap.newKeySet(1) : known;
            ends.add(end);
            return ends;
        });
    }

    public void ended(ServiceId service, TcpEnd end) {
        circuits.computeIfPresent(service, (key, ends) -> {
            ends.remove(end);
            return ends.isEmpty() ? null : ends;
        });
    }

    /** Closes the circuits of all services except these. */
    public void keepOnly(Set<ServiceId> services, String reason) {
        circuits.forEach((service, ends) -> {
            if (!services.contains(service)) {
                List.copyOf(ends).forEach(end -> end.abandon(reason));
            }
        });
    }

    int size() {
        return circuits.values().stream().mapToInt(Set::size).sum();
    }
}
