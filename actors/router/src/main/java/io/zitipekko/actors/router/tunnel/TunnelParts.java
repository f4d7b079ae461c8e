package io.zitipekko.actors.router.tunnel;

import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.router.ControllerClient;
import io.zitipekko.actors.router.ControllerPreference;
import io.zitipekko.actors.router.RouterSettings;
import io.zitipekko.actors.router.circuit.CircuitEnds;
import io.zitipekko.actors.router.datamodel.RouterDataModel;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.verified.LocalEnd;
import io.zitipekko.transport.verified.PeerQuery;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.pekko.actor.ClassicActorSystemProvider;

/**
 * The parts that the tunneler shares with the rest of the router.
 *
 * @param circuitTimeout time for a controller to create a circuit
 * @param certificate the router's current one, with which it proves itself to the other ends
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
        Clock clock,
        Supplier<Optional<Identity>> certificate) {
    /** The router's own identity. It has the router's id, and exists if the tunneler is enabled. */
    public IdentityId identity() {
        return new IdentityId(router.value());
    }

    /** This router as an end of verified connections. */
    LocalEnd localEnd(ClassicActorSystemProvider system) {
        return new LocalEnd(
                certificate,
                query -> controllers
                        .request(
                                ControllerPreference.MAX_RESPONSIVE,
                                Lane.HIGH,
                                query.toMessage(),
                                circuitTimeout,
                                _ -> {})
                        .thenApply(PeerQuery::peerIn),
                system.classicSystem().dispatchers().lookup(LocalEnd.DISPATCHER),
                System::nanoTime);
    }

    /** Whether the controllers allow this router to host and to dial at all. */
    public boolean isEnabled() {
        return !model.isDisabled(router)
                && model.identity(identity())
                        .filter(identity -> !identity.disabled())
                        .isPresent();
    }
}
