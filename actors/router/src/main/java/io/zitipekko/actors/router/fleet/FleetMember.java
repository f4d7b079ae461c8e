package io.zitipekko.actors.router.fleet;

import io.zitipekko.actors.fleet.FleetEndpoint;
import io.zitipekko.actors.fleet.FleetLifecycle;
import io.zitipekko.actors.fleet.FleetPort;
import io.zitipekko.actors.fleet.FleetSystem;
import io.zitipekko.actors.fleet.FleetTls;
import io.zitipekko.actors.router.ControllerId;
import io.zitipekko.actors.router.ControllerPreference;
import io.zitipekko.actors.router.control.ControllerConnections;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.channel.message.Results;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.retry.LogOnce;
import io.zitipekko.transport.text.Explanation;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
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
 * Keeps this router in the fleet's cluster, and moves its control channels there.
 *
 * <pre>
 *   ordinary channels --a controller names the cluster--> joining --a door opens--> member
 *          ^----------------------- the cluster is lost, or has no room -------------|
 * </pre>
 *
 * <p>The router begins with ordinary control channels. Over them it learns where the cluster is, and which other routers
 * may be members. When the cluster is lost, its control channels close, and the router dials the controllers' addresses
 * again. Then it joins anew. Links, circuits and SDKs do not notice. Resumes after a failure.
 */
public final class FleetMember extends AbstractBehavior<FleetMember.Command> {
    private static final Logger LOG = LoggerFactory.getLogger(FleetMember.class);
    private static final Duration LOOK_EVERY = Duration.ofSeconds(2);
    private static final Duration ANSWER = Duration.ofSeconds(5);
    /** Time in which the router must find a door. Afterwards it begins again. */
    private static final long PATIENCE_NANOS = Duration.ofSeconds(40).toNanos();

    private static final long MOVE_NANOS = Duration.ofSeconds(5).toNanos();
    private static final long PAUSE_NANOS = Duration.ofSeconds(3).toNanos();
    private static final long PAUSE_WITHOUT_ROOM_NANOS = Duration.ofMinutes(10).toNanos();

    /** Messages of this actor. */
    public sealed interface Command {}

    private record Look() implements Command {}

    private record Told(@Nullable Message answer) implements Command {}

    private record Started(@Nullable ActorSystem<?> system, @Nullable Throwable failure) implements Command {}

    private record Ended(ActorSystem<?> system) implements Command {}

    private record Standing(ActorSystem<?> system, Set<ActorRef<FleetEndpoint.Command>> doors) implements Command {}

    private record Answered(ActorSystem<?> system, ActorRef<FleetEndpoint.Command> door, FleetEndpoint.Answer answer)
            implements Command {}

    private final FleetPort port;
    private final FleetTls tls;
    private final ControllerConnections controllers;
    private final FleetDialer doors;
    private final BooleanSupplier informed;
    private final Set<String> places = new LinkedHashSet<>();
    private final FleetLifecycle life = new FleetLifecycle();
    private boolean starting;
    private boolean asking;
    private boolean member;
    private final LogOnce warning = new LogOnce();
    private long notBefore = System.nanoTime();
    private long lastDoor;
    private long nextMove = notBefore;

    private FleetMember(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            FleetPort port,
            FleetTls tls,
            ControllerConnections controllers,
            FleetDialer doors,
            BooleanSupplier informed) {
        super(context);
        this.informed = informed;
        this.port = port;
        this.tls = tls;
        this.controllers = controllers;
        this.doors = doors;
        CoordinatedShutdown.get(Adapter.toClassic(context.getSystem()))
                .addTask(CoordinatedShutdown.PhaseBeforeServiceUnbind(), "leave-fleet", life::end);
        timers.startTimerWithFixedDelay(new Look(), LOOK_EVERY);
    }

    /**
     * @param port this router's port for the cluster
     * @param doors is kept up to date
     * @param informed whether this router knows the other ones. Before that it would refuse them
     */
    public static Behavior<Command> create(
            FleetPort port,
            FleetTls tls,
            ControllerConnections controllers,
            FleetDialer doors,
            BooleanSupplier informed) {
        return Behaviors.supervise(Behaviors.<Command>setup(context -> Behaviors.withTimers(
                        timers -> new FleetMember(context, timers, port, tls, controllers, doors, informed))))
                .onFailure(SupervisorStrategy.resume());
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Look.class, m -> onLook())
                .onMessage(Told.class, this::onTold)
                .onMessage(Started.class, this::onStarted)
                .onMessage(Ended.class, this::onEnded)
                .onMessage(Standing.class, this::onStanding)
                .onMessage(Answered.class, this::onAnswered)
                .build();
    }

    private Behavior<Command> onLook() {
        if (life.isOver() || starting) {
            return this;
        }
        long now = System.nanoTime();
        ActorSystem<?> running = life.system();
        if (running == null) {
            if (now - notBefore >= 0 && !asking && !controllers.connected().isEmpty() && informed.getAsBoolean()) {
                ask();
            }
        } else if (!doors.isEmpty()) {
            lastDoor = now;
        } else if (now - lastDoor > PATIENCE_NANOS) {
            warning.log(LOG::warn, "no controller is reachable in the fleet's cluster: rejoining");
            end(running, PAUSE_NANOS);
        }
        return this;
    }

    private void ask() {
        asking = true;
        getContext()
                .pipeToSelf(
                        controllers.request(
                                ControllerPreference.MOST_RESPONSIVE,
                                Lane.DEFAULT,
                                Message.of(ControlContentType.FIND_FLEET, Headers.EMPTY, new byte[0]),
                                ANSWER),
                        (answer, failure) -> new Told(answer));
    }

    private Behavior<Command> onTold(Told m) {
        asking = false;
        Message answer = m.answer();
        if (answer == null) {
            warning.log(
                    LOG::warn,
                    "no controller advertises a fleet cluster, so this router keeps using regular control"
                            + " channels: do the controllers' config files have a 'fleet' section?");
            return this;
        }
        String text = answer.bodyText();
        if (Results.isSuccess(answer)) {
            // A place where no member is any more would do no harm, but only the last ones are worth a try.
            if (!places.contains(text) && places.size() >= 8) {
                places.clear();
            }
            places.add(text);
            start();
        } else if (!text.isEmpty()) {
            warning.log(LOG::warn, "this router keeps using regular control channels: " + text);
            notBefore = System.nanoTime() + PAUSE_WITHOUT_ROOM_NANOS;
        } else {
            warning.log(
                    LOG::warn,
                    "the controllers have no fleet cluster yet, so this router keeps using regular control"
                            + " channels: do their config files have a 'fleet' section?");
        }
        return this;
    }

    private void start() {
        starting = true;
        ActorRef<Command> self = getContext().getSelf();
        // The start waits for the port.
        getContext()
                .pipeToSelf(
                        CompletableFuture.<ActorSystem<?>>supplyAsync(() -> begin(FleetSystem.start(
                                Behaviors.<Void>setup(context -> {
                                    ActorSystem<?> fleet = context.getSystem();
                                    context.spawn(EndpointFinder.create(new ToMember(self, fleet)), "finder");
                                    return Behaviors.empty();
                                }),
                                port,
                                FleetSystem.ROUTER,
                                tls))),
                        Started::new);
    }

    /** Runs at once, because this actor may have ended meanwhile. */
    private ActorSystem<?> begin(ActorSystem<?> started) {
        life.began(started);
        return started;
    }

    private record ToMember(ActorRef<Command> member, ActorSystem<?> fleet) implements EndpointFinder.Listener {
        @Override
        public void standing(Set<ActorRef<FleetEndpoint.Command>> standing) {
            member.tell(new Standing(fleet, standing));
        }

        @Override
        public void answered(ActorRef<FleetEndpoint.Command> door, FleetEndpoint.Answer answer) {
            member.tell(new Answered(fleet, door, answer));
        }
    }

    private Behavior<Command> onStarted(Started m) {
        starting = false;
        ActorSystem<?> started = m.system();
        if (started == null) {
            warning.log(
                    LOG::warn,
                    "cannot open fleet port " + port.address()
                            + ", so this router keeps using regular control channels: "
                            + (m.failure() == null ? "no reason" : Explanation.of(m.failure())));
            notBefore = System.nanoTime() + 10 * PAUSE_NANOS;
            return this;
        }
        lastDoor = System.nanoTime();
        ActorRef<Command> self = getContext().getSelf();
        FleetSystem.whenEnded(started).thenRun(() -> self.tell(new Ended(started)));
        Cluster.get(started)
                .manager()
                .tell(new JoinSeedNodes(
                        places.stream().map(FleetSystem::address).toList()));
        return this;
    }

    private Behavior<Command> onStanding(Standing m) {
        if (m.system() == life.system()) {
            // A dead controller's door is gone some seconds before its streams end.
            doors.retain(m.doors())
                    .forEach(controller ->
                            controllers.reconnect(controller, "the controller is unreachable in the fleet's cluster"));
        }
        return this;
    }

    private Behavior<Command> onAnswered(Answered m) {
        ActorSystem<?> now = life.system();
        if (m.system() != now || now == null) {
            return this;
        }
        if (!m.answer().refusal().isEmpty()) {
            warning.log(
                    LOG::warn,
                    "this router is falling back to regular control channels: "
                            + m.answer().refusal());
            end(now, PAUSE_WITHOUT_ROOM_NANOS);
        } else if (m.answer().open()) {
            ControllerId controller = new ControllerId(m.answer().controller());
            lastDoor = System.nanoTime();
            boolean usable = doors.open(controller, now, m.door());
            if (!member) {
                member = true;
                warning.clear();
                LOG.info("this router is a member of the fleet's cluster at {}", port.address());
            }
            // Move one channel at a time, so that the router always has a controller if there are several.
            if (usable && !doors.hasEntered(controller) && System.nanoTime() - nextMove >= 0) {
                nextMove = System.nanoTime() + MOVE_NANOS;
                controllers.reconnect(controller, "the control channel is moving to the fleet's cluster");
            }
        }
        return this;
    }

    private void end(ActorSystem<?> running, long pauseNanos) {
        notBefore = System.nanoTime() + pauseNanos;
        lastDoor = System.nanoTime();
        doors.retain(Set.of());
        FleetSystem.end(running);
    }

    private Behavior<Command> onEnded(Ended m) {
        life.ended(m.system());
        doors.retain(Set.of());
        if (System.nanoTime() - notBefore > 0) {
            notBefore = System.nanoTime() + PAUSE_NANOS;
        }
        if (member && !life.isOver()) {
            LOG.warn("this router dropped out of the fleet's cluster: using regular control channels while it rejoins");
        }
        member = false;
        return this;
    }
}
