package io.zitipekko.actors.controller.fabric.circuit;

import io.zitipekko.transport.xgress.CircuitId;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;

/** Read-only view of the circuits that other controllers own, or that are waiting for an owner. */
public interface RemoteCircuits {
    Optional<CircuitUpdate> get(CircuitId id);

    /** All circuits, as a live view. */
    Collection<CircuitUpdate> all();

    /** Whether a circuit that no controller knows may still be in use. */
    boolean mayMiss(Instant now);
}
