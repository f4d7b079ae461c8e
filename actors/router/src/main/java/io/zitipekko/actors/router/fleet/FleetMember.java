package io.zitipekko.actors.router.fleet;

import io.zitipekko.actors.fleet.Absence;
import io.zitipekko.actors.fleet.FleetLifecycle;
import io.zitipekko.actors.fleet.FleetNode;
import io.zitipekko.actors.fleet.FleetPort;
import io.zitipekko.actors.fleet.FleetSystem;
import io.zitipekko.actors.fleet.FleetTls;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.router.ControllerPreference;
import io.zitipekko.actors.router.control.ControllerConnections;
import io.zitipekko.actors.router.link.LinkTable;
import io.zitipekko.actors.router.link.RouterLink;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.channel.message.Results;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.text.Explanation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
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
import org.apache.pekko.cluster.typed.JoinSeedNodes;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this router in the actor cluster, and doubts its control channels and links to members that are unreachable there.
 *
 * <pre>
 *   outside --a controller names the cluster--> joining --it has a reachable controller--> member
 *      ^------------------------- it was removed, or has lost all controllers --------------|
 * </pre>
 *
 * <p>Over its control channels the router learns where the cluster is, and which other routers may be members. Joining and
 * leaving do not touch them. Times are counted in looks, so that a pause of this process takes none. Resumes after a failure.
 */
public final class FleetMember extends AbstractBehavior<FleetMember.Command> {
    private static final Logger LOG = LoggerFactory.getLogger(FleetMember.class);
    private static final Duration LOOK_EVERY = Duration.ofSeconds(1);
    private static final Duration ANSWER = Duration.ofSeconds(5);
    /** Looks without a reachable controller, after which a member starts over. The controllers have removed it by then. */
    private static final int TIMEOUT = 10;
    /** Looks outside the cluster, after which this router warns. Controllers that have just started need some. */
    private static final int WARN_AFTER = 60;

    private static final int PAUSE = 2;
    private static final int LONG_PAUSE = 30;
    private static final int PAUSE_WHEN_ODD = 60;

    /** Messages of this actor. */
    public sealed interface Command {}

    private record Look() implements Command {}

    private record Told(List<Message> answers) implements Command {}

    private record Started(
            @Nullable ActorSystem<?> system, @Nullable Throwable failure) implements Command {}

    private record Ended(ActorSystem<?> system) implements Command {}

    private final RouterId id;
    private final FleetPort port;
    private final FleetTls tls;
    private final ControllerConnections controllers;
    private final LinkTable links;
    private final BooleanSupplier informed;
    private final FleetLifecycle life = new FleetLifecycle();
    private final Absence absence;
    private final LogOnce refused = new LogOnce();
    private List<Address> seeds = List.of();
    /** Whether it is asking the controllers, or starting the system. */
    private boolean busy;

    private boolean member;
    private int pause;
    private long outside;
    private int alone;

    private FleetMember(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            RouterId id,
            FleetPort port,
            FleetTls tls,
            ControllerConnections controllers,
            LinkTable links,
            BooleanSupplier informed,
            Absence absence) {
        super(context);
        this.id = id;
        this.informed = informed;
        this.absence = absence;
        this.port = port;
        this.tls = tls;
        this.controllers = controllers;
        this.links = links;
        CoordinatedShutdown.get(Adapter.toClassic(context.getSystem()))
                .addTask(CoordinatedShutdown.PhaseBeforeServiceUnbind(), "leave-fleet", life::end);
        timers.startTimerWithFixedDelay(new Look(), LOOK_EVERY);
    }

    /**
     * @param port this router's port for the cluster
     * @param informed whether this router knows the other ones. Before that it would refuse them
     */
    public static Behavior<Command> create(
            RouterId id,
            FleetPort port,
            FleetTls tls,
            ControllerConnections controllers,
            LinkTable links,
            BooleanSupplier informed,
            Absence absence) {
        return Behaviors.supervise(Behaviors.<Command>setup(context -> Behaviors.withTimers(timers ->
                        new FleetMember(context, timers, id, port, tls, controllers, links, informed, absence))))
                .onFailure(SupervisorStrategy.resume());
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Look.class, _ -> onLook())
                .onMessage(Told.class, this::onTold)
                .onMessage(Started.class, this::onStarted)
                .onMessage(Ended.class, this::onEnded)
                .build();
    }

    private Behavior<Command> onLook() {
        if (life.isOver() || busy) {
            return this;
        }
        ActorSystem<?> running = life.system();
        if (running != null) {
            watch(running);
        } else if (!controllers.connected().isEmpty() && informed.getAsBoolean()) {
            outside++;
            if (--pause <= 0) {
                ask();
            }
        }
        return this;
    }

    private void watch(ActorSystem<?> running) {
        List<FleetNode> members = FleetSystem.members(running);
        members.stream().filter(other -> !other.reachable()).forEach(this::doubt);
        if (members.stream().anyMatch(other -> other.type() == FleetNode.Type.CONTROLLER && other.reachable())) {
            outside = 0;
            alone = 0;
            absence.look(running);
            if (!member) {
                member = true;
                refused.clear();
                LOG.info("this router is a member of the actor cluster at {}", port.address());
            }
            return;
        }
        outside++;
        // Pekko itself ends a system that cannot join.
        if (!members.isEmpty() && ++alone == TIMEOUT) {
            FleetSystem.end(running);
        }
    }

    private void doubt(FleetNode silent) {
        if (silent.type() == FleetNode.Type.CONTROLLER) {
            controllers.connected().stream()
                    .filter(controller -> controller.value().equals(silent.id()))
                    .forEach(controllers::doubt);
        } else {
            links.all().stream()
                    .filter(link -> link.remote().value().equals(silent.id()))
                    .forEach(RouterLink::doubt);
        }
    }

    /** Asks each controller, because not all need to be members. One that does not answer counts as none. */
    private void ask() {
        busy = true;
        Message question = Message.of(ControlContentType.FIND_FLEET, Headers.EMPTY, new byte[0]);
        List<CompletableFuture<Optional<Message>>> answers = controllers.connected().stream()
                .map(controller -> controllers
                        .request(ControllerPreference.only(controller), Lane.DEFAULT, question, ANSWER)
                        .handle((answer, _) -> Optional.ofNullable(answer))
                        .toCompletableFuture())
                .toList();
        getContext()
                .pipeToSelf(
                        CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new)),
                        (_, _) -> new Told(answers.stream()
                                .flatMap(answer -> answer.join().stream())
                                .toList()));
    }

    private Behavior<Command> onTold(Told m) {
        busy = false;
        pause = PAUSE;
        seeds = m.answers().stream()
                .filter(Results::isSuccess)
                .map(answer -> FleetSystem.address(answer.bodyText()))
                .toList();
        Optional<String> refusal = m.answers().stream()
                .filter(answer -> !Results.isSuccess(answer))
                .map(Message::bodyText)
                .filter(text -> !text.isEmpty())
                .findFirst();
        if (refusal.isPresent()) { // The limit of the cluster is no fault.
            refused.log(FleetMember::warn, refusal.get());
            pause = LONG_PAUSE;
        } else if (!seeds.isEmpty()) {
            start();
        } else if (outside > WARN_AFTER) {
            absence.because(
                    "no controller is a member. Give them a 'fleet' section, or start each server with --fleet-port");
        }
        return this;
    }

    public static void warn(String reason) {
        LOG.warn("this router is not in the actor cluster: {}", reason);
    }

    private void start() {
        busy = true;
        // The start waits for the port.
        getContext()
                .pipeToSelf(
                        CompletableFuture.<ActorSystem<?>>supplyAsync(() -> begin(FleetSystem.start(
                                Behaviors.<Void>empty(), port, FleetNode.Type.ROUTER, id.value(), tls))),
                        Started::new);
    }

    /** Runs at once, because this actor may have ended meanwhile. */
    private ActorSystem<?> begin(ActorSystem<?> started) {
        life.began(started);
        return started;
    }

    private Behavior<Command> onStarted(Started m) {
        busy = false;
        ActorSystem<?> started = m.system();
        if (started == null) {
            absence.because("cannot open fleet port " + port.address() + ": "
                    + (m.failure() == null ? "no reason" : Explanation.of(m.failure())));
            pause = LONG_PAUSE;
            return this;
        }
        ActorRef<Command> self = getContext().getSelf();
        FleetSystem.whenEnded(started).thenRun(() -> self.tell(new Ended(started)));
        Cluster.get(started).manager().tell(new JoinSeedNodes(seeds));
        return this;
    }

    private Behavior<Command> onEnded(Ended m) {
        life.ended(m.system());
        if (life.isOver()) {
            return this;
        }
        if (absence.ended()) {
            pause = PAUSE_WHEN_ODD;
        } else if (member) {
            LOG.info("this router has lost the actor cluster: rejoining");
        } else {
            absence.blocked(seeds.stream().map(FleetSystem::portOf).toList());
        }
        member = false;
        alone = 0;
        return this;
    }
}
