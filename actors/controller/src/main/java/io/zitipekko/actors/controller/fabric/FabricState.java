package io.zitipekko.actors.controller.fabric;

import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.event.EventBus;
import io.zitipekko.actors.controller.fabric.circuit.CircuitTable;
import io.zitipekko.actors.controller.fabric.circuit.Unroutes;
import io.zitipekko.actors.controller.fabric.control.ConnectedRouter;
import io.zitipekko.actors.controller.fabric.control.ConnectedRouters;
import io.zitipekko.actors.controller.fabric.link.LinkSettings;
import io.zitipekko.actors.controller.fabric.link.LinkTable;
import io.zitipekko.actors.controller.fabric.path.PresentTopology;
import io.zitipekko.actors.controller.fabric.path.Topology;
import io.zitipekko.actors.controller.fabric.peer.OtherControllers;
import io.zitipekko.actors.controller.fabric.terminator.DialCosts;
import io.zitipekko.actors.controller.fabric.terminator.QuiescedRouters;
import io.zitipekko.actors.controller.fabric.terminator.SoftTerminators;
import io.zitipekko.actors.controller.fabric.terminator.TerminatorDirectory;
import io.zitipekko.actors.controller.settings.ControllerSettings;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.transport.trace.Tracer;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/**
 * The tables of the live fabric. The owning actors write them, and everybody may read them without locks. After a
 * change, the next reader builds the topology again.
 */
public final class FabricState {
    private final ControllerSettings settings;
    private final Model model;
    private final ControllerCluster cluster;
    private final EventBus events;
    private final InstantSource clock;
    private final ConnectedRouters routers = new ConnectedRouters(this::topologyChanged);
    private final LinkTable links = new LinkTable(this::topologyChanged, this::latencyChanged);
    private final LinkSettings linkSettings;
    private final CircuitTable circuits = new CircuitTable();
    private final TerminatorDirectory terminators;
    private final OtherControllers others;
    private final Unroutes unroutes;
    private final PresentTopology topology =
            new PresentTopology(this::buildTopology, () -> links().links().size(), System::nanoTime);
    private final Tracer tracer;

    public FabricState(
            ControllerSettings settings,
            Model model,
            ControllerCluster cluster,
            EventBus events,
            InstantSource clock,
            Tracer tracer) {
        this.settings = settings;
        this.model = model;
        this.cluster = cluster;
        this.events = events;
        this.clock = clock;
        this.linkSettings = new LinkSettings(clock);
        this.others = new OtherControllers(cluster);
        this.unroutes = new Unroutes(routers, circuits, others, cluster, clock);
        this.tracer = tracer;
        DialCosts costs = new DialCosts(clock);
        this.terminators = new TerminatorDirectory(
                model, new SoftTerminators(model, events, clock, costs), costs, new QuiescedRouters(clock));
    }

    public ControllerSettings settings() {
        return settings;
    }

    public Model model() {
        return model;
    }

    /** The controllers of the network. */
    public ControllerCluster cluster() {
        return cluster;
    }

    public EventBus events() {
        return events;
    }

    /** Whether the router is enrolled and enabled. */
    public boolean trusts(RouterId router) {
        return model.view()
                .get(EdgeRouters.TYPE, router)
                .filter(EdgeRouter::trusted)
                .isPresent();
    }

    /** Whether SDKs may connect to the router. A router without an edge gets no API sessions. */
    public boolean hasEdge(RouterId router) {
        return model.view()
                .get(EdgeRouters.TYPE, router)
                .filter(known -> !known.transit())
                .isPresent();
    }

    /** Records the part of this controller in dials. */
    public Tracer tracer() {
        return tracer;
    }

    public Instant now() {
        return clock.instant();
    }

    public InstantSource clock() {
        return clock;
    }

    public ConnectedRouters routers() {
        return routers;
    }

    public LinkTable links() {
        return links;
    }

    public LinkSettings linkSettings() {
        return linkSettings;
    }

    public CircuitTable circuits() {
        return circuits;
    }

    /** Removes circuits from routers. */
    public Unroutes unroutes() {
        return unroutes;
    }

    public TerminatorDirectory terminators() {
        return terminators;
    }

    /** The knowledge of the other controllers. */
    public OtherControllers others() {
        return others;
    }

    /** Reports a change of routers, costs or links. */
    public void topologyChanged() {
        topology.changed();
    }

    private void latencyChanged() {
        topology.latencyChanged();
    }

    /** The present topology. In a large network its latencies may be some seconds old. */
    public Topology topology() {
        return topology.get();
    }

    private Topology buildTopology() {
        List<Topology.Node> nodes = new ArrayList<>();
        for (ConnectedRouter router : routers.all()) {
            model.view()
                    .get(EdgeRouters.TYPE, router.id())
                    .filter(r -> !r.disabled())
                    .ifPresent(r -> nodes.add(node(r)));
        }
        return Topology.of(nodes, links.links().values(), settings.network().minRouterCost());
    }

    private static Topology.Node node(EdgeRouter router) {
        return new Topology.Node(router.id(), router.cost(), router.noTraversal());
    }
}
