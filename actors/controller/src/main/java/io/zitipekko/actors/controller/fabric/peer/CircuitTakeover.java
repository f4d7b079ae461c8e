package io.zitipekko.actors.controller.fabric.peer;

import io.zitipekko.actors.controller.cluster.ControllerMessage;
import io.zitipekko.actors.controller.cluster.WireName;
import io.zitipekko.transport.xgress.CircuitId;
import java.util.List;

/**
 * The leader's decision that a controller is gone, and that others adopt its circuits.
 *
 * @param owner the controller that is gone
 * @param heirs each adopts an equal part of the circuits
 */
@WireName("CircuitHeirs")
public record CircuitTakeover(String owner, List<String> heirs) implements ControllerMessage {
    /** The controller that adopts this circuit. One router can begin most circuits, so the choice is by circuit. */
    String adopterOf(CircuitId circuit) {
        return heirs.get(Math.floorMod(circuit.value().hashCode(), heirs.size()));
    }
}
