package io.zitipekko.actors.controller.fabric.terminator;

import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.TerminatorId;
import io.zitipekko.transport.text.TypedText;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The soft terminators of one service, also indexed by instance. A host may announce very many, so neither
 * announcements nor dials scan them all. One thread at a time may change the object; any thread may read it.
 */
final class ServiceTerminators {
    private final Map<TerminatorId, Terminator> all = new ConcurrentHashMap<>(1);
    private final Map<String, Map<TerminatorId, Terminator>> byInstance = new ConcurrentHashMap<>(1);

    Set<TerminatorId> ids() {
        return Collections.unmodifiableSet(all.keySet());
    }

    Collection<Terminator> all() {
        return Collections.unmodifiableCollection(all.values());
    }

    Collection<Terminator> ofInstance(String instanceId) {
        return ignoringCase(instanceId)
                .filter(terminator -> terminator.instanceId().equals(instanceId))
                .toList();
    }

    Stream<Terminator> ignoringCase(String instanceId) {
        return byInstance.getOrDefault(TypedText.folded(instanceId), Map.of()).values().stream();
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    void put(Terminator terminator) {
        Terminator before = all.put(terminator.id(), terminator);
        if (before != null && !before.instanceId().equals(terminator.instanceId())) {
            leaveInstance(before);
        }
        byInstance
                .computeIfAbsent(TypedText.folded(terminator.instanceId()), _ -> new ConcurrentHashMap<>(1))
                .put(terminator.id(), terminator);
    }

    /** @return false when the terminator is not here */
    boolean remove(TerminatorId id) {
        Terminator removed = all.remove(id);
        if (removed != null) {
            leaveInstance(removed);
        }
        return removed != null;
    }

    private void leaveInstance(Terminator terminator) {
        byInstance.computeIfPresent(TypedText.folded(terminator.instanceId()), (_, same) -> {
            same.remove(terminator.id());
            return same.isEmpty() ? null : same;
        });
    }
}
