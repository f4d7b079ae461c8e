package io.zitipekko.actors.controller.fabric.circuit;

import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.fabric.FabricContext;
import io.zitipekko.actors.controller.fabric.PeerView;
import io.zitipekko.actors.controller.fabric.circuit.dial.FtpHosts;
import io.zitipekko.actors.controller.fabric.link.LinkTable;
import io.zitipekko.actors.controller.fabric.path.Topology;
import io.zitipekko.actors.controller.fabric.terminator.DialCosts;
import io.zitipekko.actors.controller.fabric.terminator.TerminatorView;
import io.zitipekko.actors.controller.session.Vouchers;
import io.zitipekko.actors.model.QuorumLease;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.transport.trace.Tracer;
import java.time.Instant;
import java.util.Optional;

/** The state of the circuit actors. They own the circuits, the dial costs and the unroutes, and read the rest. */
public interface CircuitContext extends FabricContext {
    CircuitTable circuits();

    DialCosts dialCosts();

    FtpHosts ftpHosts();

    Unroutes unroutes();

    LinkTable links();

    /** In a large network its latencies may be some seconds old. */
    Topology topology();

    TerminatorView terminators();

    /** The last contact, if the terminator's router is silent, or its host at that router. */
    Optional<Instant> silentSince(Terminator terminator);

    RemoteCircuits remoteCircuits();

    PeerView others();

    ControllerCluster cluster();

    Tracer tracer();

    Vouchers vouchers();

    QuorumLease lease();

    OwnOutages outages();
}
