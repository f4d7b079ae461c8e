package io.zitipekko.actors.controller.fleet;

import io.zitipekko.actors.controller.cluster.ClusterMember;
import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.cluster.RemovedMembers;
import io.zitipekko.actors.controller.settings.ControllerSettings;
import io.zitipekko.actors.controller.settings.FleetSettings;
import io.zitipekko.actors.fleet.Absence;
import io.zitipekko.actors.fleet.FleetLifecycle;
import io.zitipekko.actors.fleet.FleetNode;
import io.zitipekko.actors.fleet.FleetSystem;
import io.zitipekko.actors.fleet.FleetTls;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.transport.identity.trust.PeerIdentity;
import io.zitipekko.transport.text.Explanation;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.pekko.Done;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Join;
import org.apache.pekko.cluster.typed.JoinSeedNodes;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this controller in the actor cluster. The controllers tell each other since when they are members, over their
 * own connections. After a partition, everybody joins the one that is a member for the longest time, so there is one
 * cluster again. If there is none, the controller with the smallest id forms it. Resumes after a failure.
 */
public final class FleetHost extends AbstractBehavior<FleetHost.Command> {
    private static final Logger LOG = LoggerFactory.getLogger(FleetHost.class);
    private static final Duration TICK = Duration.ofSeconds(1);
    private static final int TICKS_PER_UPDATE = 3;
    private static final long HEARD_NANOS = Duration.ofSeconds(12).toNanos();
    /** Time to hear of the others before the first cluster is formed, and for a new member to be seen by them. */
    private static final long TIMEOUT_NANOS = Duration.ofSeconds(10).toNanos();

    private static final long RETRY_PORT_NANOS = Duration.ofSeconds(30).toNanos();

    /** Messages of this actor. */
    public sealed interface Command {}

    private record Tick() implements Command {}

    private record Heard(String controller, FleetUpdate update) implements Command {}

    private record Started(
            @Nullable ActorSystem<?> system, @Nullable Throwable failure) implements Command {}

    private record Ended(ActorSystem<?> system) implements Command {}

    private record Other(String id, FleetUpdate update, long atNanos) {}

    private final FleetSettings settings;
    private final ControllerSettings controller;
    private final Model model;
    private final ControllerCluster controllers;
    private final ActorCluster actorCluster;
    private final Map<String, Other> others = new HashMap<>();
    private final long startedAt = System.nanoTime();
    private final FleetLifecycle life = new FleetLifecycle();
    private final Absence absence;
    private List<Address> seeds = List.of();
    private boolean starting;
    private long notBefore = startedAt;
    private boolean joining;
    private long memberSince;
    private long apartSince;
    private int ticks;

    private FleetHost(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            FleetSettings settings,
            ControllerSettings controller,
            Model model,
            ControllerCluster controllers,
            ActorCluster actorCluster) {
        super(context);
        this.settings = settings;
        this.controller = controller;
        this.model = model;
        this.controllers = controllers;
        this.actorCluster = actorCluster;
        this.absence =
                new Absence(settings.port(), why -> LOG.warn("this controller is not in the actor cluster: {}", why));
        actorCluster.explainBy(absence);
        ActorRef<Command> self = context.getSelf();
        controllers.receive(FleetUpdate.class, (from, update) -> self.tell(new Heard(from, update)));
        CoordinatedShutdown.get(Adapter.toClassic(context.getSystem()))
                .addTask(CoordinatedShutdown.PhaseBeforeServiceUnbind(), "leave-fleet", this::leave);
        timers.startTimerWithFixedDelay(new Tick(), Duration.ZERO, TICK);
    }

    /**
     * @param controllers the other controllers of the network
     * @param actorCluster is kept up to date
     */
    public static Behavior<Command> create(
            FleetSettings settings,
            ControllerSettings controller,
            Model model,
            ControllerCluster controllers,
            ActorCluster actorCluster) {
        return Behaviors.supervise(Behaviors.<Command>setup(context -> Behaviors.withTimers(timers ->
                        new FleetHost(context, timers, settings, controller, model, controllers, actorCluster))))
                .onFailure(SupervisorStrategy.resume());
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Tick.class, _ -> onTick())
                .onMessage(Heard.class, m -> {
                    others.put(m.controller(), new Other(m.controller(), m.update(), System.nanoTime()));
                    return this;
                })
                .onMessage(Started.class, this::onStarted)
                .onMessage(Ended.class, this::onEnded)
                .build();
    }

    private CompletionStage<Done> leave() {
        actorCluster.withdraw();
        return life.end();
    }

    private Behavior<Command> onTick() {
        ActorSystem<?> now = life.system();
        if (life.isOver()) {
            return this;
        }
        if (now == null) {
            start();
            return this;
        }
        Cluster cluster = Cluster.get(now);
        boolean member = !FleetSystem.members(now).isEmpty();
        if (member && memberSince == 0) {
            memberSince = System.currentTimeMillis();
            joining = false;
            actorCluster.at(settings, now);
            LOG.info("this controller is a member of the actor cluster at {}", own());
        }
        if (ticks++ % TICKS_PER_UPDATE == 0) {
            controllers.tellOthers(new FleetUpdate(own(), memberSince));
        }
        if (member) {
            absence.look(now);
            actorCluster.doubtUnreachableRouters();
            stayTogether(now, cluster);
        } else if (!joining && memberSince == 0) {
            join(cluster);
        }
        return this;
    }

    private String own() {
        return settings.port().address();
    }

    private void start() {
        if (starting || System.nanoTime() - notBefore < 0) {
            return;
        }
        starting = true;
        RemovedMembers former = new RemovedMembers();
        former.listedIn(model::view);
        FleetTls tls = new FleetTls(controller.identity(), controller.trustDomain(), this::isRouter, former::refusal);
        // The start waits for the port.
        getContext()
                .pipeToSelf(
                        CompletableFuture.<ActorSystem<?>>supplyAsync(() -> begin(FleetSystem.start(
                                FleetDowning.create(settings.mostRouters()),
                                settings.port(),
                                FleetNode.Type.CONTROLLER,
                                controller.nodeId(),
                                tls))),
                        Started::new);
    }

    /** Runs at once, because this actor may have ended meanwhile. */
    private ActorSystem<?> begin(ActorSystem<?> started) {
        life.began(started);
        return started;
    }

    private boolean isRouter(PeerIdentity peer) {
        return model.view()
                .find(
                        EdgeRouters.TYPE,
                        EdgeRouters.BY_FINGERPRINT,
                        peer.fingerprint().hex())
                .filter(EdgeRouter::active)
                .isPresent();
    }

    private Behavior<Command> onStarted(Started m) {
        starting = false;
        ActorSystem<?> started = m.system();
        if (started == null) {
            absence.because("cannot open fleet port " + own() + ", retrying every 30 s: "
                    + (m.failure() == null ? "no reason" : Explanation.of(m.failure())));
            notBefore = System.nanoTime() + RETRY_PORT_NANOS;
            return this;
        }
        memberSince = 0;
        joining = false;
        apartSince = 0;
        ActorRef<Command> self = getContext().getSelf();
        FleetSystem.whenEnded(started).thenRun(() -> self.tell(new Ended(started)));
        return onTick();
    }

    private Behavior<Command> onEnded(Ended m) {
        life.ended(m.system());
        actorCluster.withdraw();
        if (life.isOver()) {
            return this;
        }
        if (absence.ended()) {
            notBefore = System.nanoTime() + RETRY_PORT_NANOS;
        } else if (joining && !seeds.isEmpty()) {
            absence.blocked(seeds.stream().map(FleetSystem::portOf).toList());
        }
        memberSince = 0;
        return this;
    }

    private Stream<Other> heard() {
        long now = System.nanoTime();
        return others.values().stream().filter(other -> now - other.atNanos() < HEARD_NANOS);
    }

    /** The controller that is a member for the longest time. */
    private Optional<Other> oldest() {
        return heard().filter(other -> other.update().memberSince() > 0)
                .min(Comparator.<Other>comparingLong(other -> other.update().memberSince())
                        .thenComparing(Other::id));
    }

    private void join(Cluster cluster) {
        // All of them, because the oldest may have just died.
        seeds = heard().filter(other -> other.update().memberSince() > 0)
                .map(other -> FleetSystem.address(other.update().address()))
                .toList();
        if (!seeds.isEmpty()) {
            joining = true;
            cluster.manager().tell(new JoinSeedNodes(seeds));
        } else if (mayForm()) {
            joining = true;
            cluster.manager().tell(Join.create(cluster.selfMember().address()));
        }
    }

    private boolean mayForm() {
        boolean first = heard().noneMatch(other -> other.id().compareTo(controllers.self()) < 0);
        long known = controllers.members().stream()
                .map(ClusterMember::id)
                .filter(id -> !id.equals(controllers.self()))
                .count();
        return first && (heard().count() >= known || System.nanoTime() - startedAt > TIMEOUT_NANOS);
    }

    /** After a partition there may be two clusters. The members of the younger one leave it and join the older one. */
    private void stayTogether(ActorSystem<?> now, Cluster cluster) {
        Optional<Other> home = oldest().filter(other -> other.update().memberSince() < memberSince
                        || (other.update().memberSince() == memberSince
                                && other.id().compareTo(controllers.self()) < 0))
                .filter(other ->
                        !contains(cluster, FleetSystem.address(other.update().address())));
        if (home.isEmpty()) {
            apartSince = 0;
        } else if (apartSince == 0) {
            apartSince = System.nanoTime();
        } else if (System.nanoTime() - apartSince > TIMEOUT_NANOS) {
            LOG.info(
                    "leaving this controller's actor cluster to join that of controller {}",
                    home.get().id());
            apartSince = 0;
            actorCluster.withdraw();
            FleetSystem.end(now);
        }
    }

    private static boolean contains(Cluster cluster, Address address) {
        return StreamSupport.stream(cluster.state().getMembers().spliterator(), false)
                .anyMatch(member -> member.address().equals(address));
    }
}
