package io.zitipekko.actors.router.tunnel;

import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.router.ControllerClient;
import io.zitipekko.actors.router.RouterSettings;
import io.zitipekko.actors.router.circuit.CircuitEnds;
import io.zitipekko.actors.router.datamodel.RouterDataModel;
import io.zitipekko.transport.address.TransportAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The parts that the tunneler shares with the rest of the router.
 *
 * @param circuitTimeout time for a controller to create a circuit
 * @param nodes the controllers and routers that this router dials
 */
public record TunnelParts(
        RouterId router,
        RouterSettings.Tunnel settings,
        Duration circuitTimeout,
        ControllerClient controllers,
        RouterDataModel model,
        CircuitEnds ends,
        Supplier<Set<TransportAddress>> nodes,
        Clock clock) {
    /** The router's own identity. It has the router's id, and exists if the tunneler is enabled. */
    public IdentityId identity() {
        return new IdentityId(router.value());
    }

    /** Whether the controllers allow this router to host and to dial at all. */
    public boolean isEnabled() {
        return !model.isDisabled(router)
                && model.identity(identity())
                        .filter(identity -> !identity.disabled())
                        .isPresent();
    }
}
