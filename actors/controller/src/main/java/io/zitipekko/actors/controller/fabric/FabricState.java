package io.zitipekko.actors.controller.fabric;

import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.event.EventBus;
import io.zitipekko.actors.controller.fabric.circuit.CircuitContext;
import io.zitipekko.actors.controller.fabric.circuit.CircuitTable;
import io.zitipekko.actors.controller.fabric.circuit.OwnOutages;
import io.zitipekko.actors.controller.fabric.circuit.RemoteCircuits;
import io.zitipekko.actors.controller.fabric.circuit.Unroutes;
import io.zitipekko.actors.controller.fabric.circuit.dial.FtpHosts;
import io.zitipekko.actors.controller.fabric.control.ConnectedRouters;
import io.zitipekko.actors.controller.fabric.control.ControlContext;
import io.zitipekko.actors.controller.fabric.control.SshDigest;
import io.zitipekko.actors.controller.fabric.link.LinkContext;
import io.zitipekko.actors.controller.fabric.link.LinkSettings;
import io.zitipekko.actors.controller.fabric.link.LinkTable;
import io.zitipekko.actors.controller.fabric.path.PresentTopology;
import io.zitipekko.actors.controller.fabric.path.Topology;
import io.zitipekko.actors.controller.fabric.peer.OtherControllers;
import io.zitipekko.actors.controller.fabric.peer.PeerContext;
import io.zitipekko.actors.controller.fabric.router.ConnectedRouter;
import io.zitipekko.actors.controller.fabric.terminator.DialCosts;
import io.zitipekko.actors.controller.fabric.terminator.QuiescedRouters;
import io.zitipekko.actors.controller.fabric.terminator.SoftTerminators;
import io.zitipekko.actors.controller.fabric.terminator.TerminatorDirectory;
import io.zitipekko.actors.controller.identity.IdentitySnapshots;
import io.zitipekko.actors.controller.session.Vouchers;
import io.zitipekko.actors.controller.settings.ControllerSettings;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.QuorumLease;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.transport.thread.Timers;
import io.zitipekko.transport.trace.Tracer;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Holds the tables of the live fabric, which are read without locks. Each subpackage sees only its own context, so the
 * compiler decides who may write what. After a change, the next reader rebuilds the topology.
 */
final class FabricState implements LinkContext, CircuitContext, ControlContext, PeerContext {
    /** Paths avoid a router that drains, unless it is the only way. */
    private static final long DRAINING_COST = 1 << 24;

    private final ControllerSettings settings;
    private final Model model;
    private final ControllerCluster cluster;
    private final EventBus events;
    private final InstantSource clock;
    private final PresentTopology topology =
            new PresentTopology(this::buildTopology, () -> links().links().size(), System::nanoTime);
    private final ConnectedRouters routers = new ConnectedRouters(this::topologyChanged);
    private final LinkTable links = new LinkTable(this::topologyChanged, topology::latencyChanged);
    private final LinkSettings linkSettings;
    private final CircuitTable circuits = new CircuitTable();
    private final TerminatorDirectory terminators;
    private final OtherControllers others;
    private final Unroutes unroutes;

    private final SshDigest sshDigest = new SshDigest(this);
    private final Tracer tracer;
    private final Timers timers;
    private final QuorumLease lease;
    private final OwnOutages outages = new OwnOutages(System::nanoTime);
    private final IdentitySnapshots identities;
    private final Vouchers vouchers;
    private final FtpHosts ftpHosts = new FtpHosts();

    FabricState(
            ControllerSettings settings,
            Model model,
            ControllerCluster cluster,
            EventBus events,
            InstantSource clock,
            Timers timers,
            Tracer tracer,
            QuorumLease lease,
            IdentitySnapshots identities,
            Vouchers vouchers) {
        this.vouchers = vouchers;
        this.identities = identities;
        this.lease = lease;
        this.settings = settings;
        this.model = model;
        this.cluster = cluster;
        this.events = events;
        this.clock = clock;
        this.linkSettings = new LinkSettings(clock);
        this.others = new OtherControllers(cluster, timers);
        this.unroutes = new Unroutes(routers, circuits, others.circuits(), others, cluster, clock);
        this.tracer = tracer;
        this.timers = timers;
        DialCosts costs = new DialCosts(clock);
        this.terminators = new TerminatorDirectory(
                model, new SoftTerminators(model, events, clock, costs), costs, new QuiescedRouters(clock));
    }

    @Override
    public ControllerSettings settings() {
        return settings;
    }

    @Override
    public Vouchers vouchers() {
        return vouchers;
    }

    @Override
    public Timers timers() {
        return timers;
    }

    @Override
    public SshDigest sshDigest() {
        return sshDigest;
    }

    @Override
    public Model model() {
        return model;
    }

    @Override
    public ControllerCluster cluster() {
        return cluster;
    }

    @Override
    public EventBus events() {
        return events;
    }

    @Override
    public OwnOutages outages() {
        return outages;
    }

    @Override
    public QuorumLease lease() {
        return lease;
    }

    @Override
    public Tracer tracer() {
        return tracer;
    }

    @Override
    public InstantSource clock() {
        return clock;
    }

    @Override
    public ConnectedRouters routers() {
        return routers;
    }

    @Override
    public LinkTable links() {
        return links;
    }

    @Override
    public LinkSettings linkSettings() {
        return linkSettings;
    }

    @Override
    public CircuitTable circuits() {
        return circuits;
    }

    @Override
    public Unroutes unroutes() {
        return unroutes;
    }

    @Override
    public TerminatorDirectory terminators() {
        return terminators;
    }

    @Override
    public Optional<Instant> silentSince(Terminator terminator) {
        return Optional.ofNullable(terminator.hostId())
                .flatMap(host -> identities.silentSince(host, terminator.routerId()))
                .or(() -> silentSince(terminator.routerId()));
    }

    Optional<Instant> silentSince(RouterId router) {
        return routers.get(router).flatMap(ConnectedRouter::silence).map(quiet -> now().minus(quiet));
    }

    @Override
    public OtherControllers others() {
        return others;
    }

    @Override
    public RemoteCircuits remoteCircuits() {
        return others.circuits();
    }

    @Override
    public FtpHosts ftpHosts() {
        return ftpHosts;
    }

    @Override
    public DialCosts dialCosts() {
        return terminators.costs();
    }

    @Override
    public void topologyChanged() {
        topology.changed();
    }

    @Override
    public Topology topology() {
        return topology.get();
    }

    private Topology buildTopology() {
        List<Topology.Node> nodes = new ArrayList<>();
        for (ConnectedRouter router : routers.all()) {
            model.view()
                    .get(EdgeRouters.TYPE, router.id())
                    .filter(r -> !r.disabled())
                    .ifPresent(r -> nodes.add(new Topology.Node(
                            r.id(), r.cost() + (router.drains() ? DRAINING_COST : 0), r.noTraversal())));
        }
        return Topology.of(nodes, links.links().values(), settings.network().minRouterCost());
    }
}
