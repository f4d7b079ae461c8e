package io.zitipekko.actors.controller.fabric.peer;

import io.zitipekko.actors.controller.fabric.circuit.CircuitTable;
import io.zitipekko.actors.controller.fabric.circuit.CircuitUpdate;
import io.zitipekko.transport.xgress.CircuitId;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The open circuits in a form that outlives a restart. Controllers without others to ask could neither end nor move them
 * otherwise, also if all of them restart together. Thread-safe.
 */
public final class KnownCircuits {
    private final CircuitTable circuits;
    private final CircuitRecords orphans;
    private final String self;

    /**
     * @param orphans the circuits that still wait for their routers after a restart
     * @param self node id of this controller
     */
    public KnownCircuits(CircuitTable circuits, CircuitRecords orphans, String self) {
        this.circuits = circuits;
        this.orphans = orphans;
        this.self = self;
    }

    /** The time of the last change of each circuit, in milliseconds. */
    public Map<CircuitId, Long> changes() {
        Map<CircuitId, Long> all = new HashMap<>();
        orphans.all().forEach(orphan -> all.put(orphan.circuitId(), orphan.updatedAt()));
        circuits.open().forEach(open -> all.put(open.id(), open.updatedAt().toEpochMilli()));
        return all;
    }

    /** Empty for a circuit that has ended. */
    public Optional<CircuitUpdate> get(CircuitId id) {
        return circuits.toUpdate(id, self).or(() -> orphans.get(id));
    }

    /**
     * Remembers circuits from before a restart. Call it before routers can connect: they are asked which circuits they still
     * have.
     */
    public void restore(Collection<CircuitUpdate> before) {
        orphans.restore(before);
    }

    /** Whether another controller went on during the restart, and has told of all open circuits. */
    public boolean othersWentOn() {
        return orphans.othersWentOn();
    }

    /** Says that no circuits were kept before this time, as by earlier releases. They may have gone on. */
    public void missBefore(Instant time) {
        orphans.missBefore(time);
    }

    /** Empty if all circuits are known. */
    public Optional<Instant> missesBefore() {
        return orphans.missesBefore();
    }
}
