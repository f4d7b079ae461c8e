package io.zitipekko.actors.router.tunnel;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The terminators of this router's tunneler by their ids. Thread-safe. */
final class TunnelTerminators {
    private final ConcurrentHashMap<String, TunnelTerminator> all = new ConcurrentHashMap<>();

    void put(TunnelTerminator terminator) {
        all.put(terminator.id(), terminator);
    }

    void remove(String id) {
        all.remove(id);
    }

    Optional<TunnelTerminator> find(String id) {
        return Optional.ofNullable(all.get(id));
    }

    Collection<TunnelTerminator> all() {
        return List.copyOf(all.values());
    }
}
