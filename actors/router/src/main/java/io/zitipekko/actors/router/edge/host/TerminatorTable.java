package io.zitipekko.actors.router.edge.host;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The terminators that SDKs host here, by id. Only {@link HostedServices} writes it. Dials read it without waiting. */
public final class TerminatorTable {
    private final ConcurrentHashMap<String, HostedTerminator> terminators = new ConcurrentHashMap<>();

    /** Those that a controller has, as far as this router knows. */
    private final Set<String> established = ConcurrentHashMap.newKeySet();

    public void put(HostedTerminator terminator) {
        terminators.put(terminator.id(), terminator);
    }

    public void remove(String id) {
        terminators.remove(id);
        established.remove(id);
    }

    void established(String id) {
        established.add(id);
    }

    public boolean isEstablished(String id) {
        return established.contains(id);
    }

    public Optional<HostedTerminator> find(String id) {
        return Optional.ofNullable(terminators.get(id));
    }

    public Collection<HostedTerminator> all() {
        return List.copyOf(terminators.values());
    }

    public int size() {
        return terminators.size();
    }
}
