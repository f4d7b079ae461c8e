package io.zitipekko.actors.controller.cluster;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Controller;
import io.zitipekko.actors.model.id.ControllerId;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.type.Controllers;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The entries of the controllers, with their newest addresses. A starting controller needs these to reach the others, but
 * applies the end of its log only when it hears a leader. So the entries in that end count, too. Thread-safe.
 */
public final class KnownControllers {
    private final Supplier<ModelView> model;
    /** Entries in this controller's log that the model does not have yet, by the controller's name. Empty for a deleted one. */
    private volatile Map<String, Optional<Controller>> inLog = Map.of();

    public KnownControllers(Supplier<ModelView> model) {
        this.model = model;
    }

    /** Sets entries that count until {@link #modelIsReady}, by the controller's name; empty for a deleted one. */
    public void storedInLog(Map<String, Optional<Controller>> entries) {
        inLog = Map.copyOf(entries);
    }

    /** From now on the model has all entries. */
    public void modelIsReady() {
        inLog = Map.of();
    }

    public Optional<Controller> get(String id) {
        Optional<Controller> newer = inLog.get(id);
        if (newer != null) {
            return newer;
        }
        return EntityId.isPossible(id) ? model.get().get(Controllers.TYPE, new ControllerId(id)) : Optional.empty();
    }

    /** All entries in the order of their ids. */
    public List<Controller> all() {
        Map<String, Optional<Controller>> all = new TreeMap<>();
        model.get().all(Controllers.TYPE).forEach(entry -> all.put(entry.id().value(), Optional.of(entry)));
        all.putAll(inLog);
        return all.values().stream().flatMap(Optional::stream).toList();
    }
}
