package io.zitipekko.actors.router.edge;

import io.zitipekko.actors.model.QuorumLease;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.router.ControllerClient;
import io.zitipekko.actors.router.RefusalReporter;
import io.zitipekko.actors.router.RouterSettings;
import io.zitipekko.actors.router.circuit.CircuitEnds;
import io.zitipekko.actors.router.datamodel.RouterDataModel;
import io.zitipekko.actors.router.edge.session.ApiSessionTable;
import io.zitipekko.transport.identity.Identity;
import io.zitipekko.transport.identity.KnownRetirements;
import io.zitipekko.transport.thread.Timers;
import io.zitipekko.transport.trace.Tracer;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * The parts that the edge side shares with the rest of the router.
 *
 * @param version version for SDKs, see {@link RouterSettings#version}
 * @param circuitTimeout time for a controller to create a circuit
 * @param refusals the audit of refusals
 * @param executor runs work that does not belong on the threads of channels or of the data plane
 * @param tracer records the dials of SDKs
 * @param lease the router's right to admit SDKs
 */
public record EdgeParts(
        RouterId router,
        String version,
        Supplier<Identity> identity,
        RouterSettings.Edge settings,
        Duration circuitTimeout,
        ControllerClient controllers,
        RouterDataModel model,
        ApiSessionTable apiSessions,
        CircuitEnds ends,
        RefusalReporter refusals,
        Executor executor,
        Clock clock,
        Tracer tracer,
        QuorumLease lease,
        Timers timers) {
    public KnownRetirements retirements() {
        return identity.get().anchors().retirements();
    }
}
