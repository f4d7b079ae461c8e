package io.zitipekko.actors.router.fleet;

import io.zitipekko.actors.fleet.FleetDoor;
import java.time.Duration;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.jspecify.annotations.Nullable;

/**
 * Finds the doors of the controllers in the fleet's cluster, and knocks at each of them from time to time. Runs in the
 * fleet's actor system. Restarts after a failure.
 */
final class DoorFinder extends AbstractBehavior<DoorFinder.Command> {
    private static final Duration KNOCK_EVERY = Duration.ofSeconds(2);
    private static final Duration ANSWER = Duration.ofSeconds(5);

    /** Messages of this actor. */
    sealed interface Command {}

    private record Found(Receptionist.Listing listing) implements Command {}

    private record Knock() implements Command {}

    private record Answered(ActorRef<FleetDoor.Command> door, FleetDoor.@Nullable Answer answer) implements Command {}

    /** Receives the results. */
    interface Listener {
        /** These doors exist. */
        void standing(Set<ActorRef<FleetDoor.Command>> doors);

        void answered(ActorRef<FleetDoor.Command> door, FleetDoor.Answer answer);
    }

    private final Listener listener;
    private Set<ActorRef<FleetDoor.Command>> doors = Set.of();

    private DoorFinder(ActorContext<Command> context, TimerScheduler<Command> timers, Listener listener) {
        super(context);
        this.listener = listener;
        context.getSystem()
                .receptionist()
                .tell(Receptionist.subscribe(
                        FleetDoor.KEY, context.messageAdapter(Receptionist.Listing.class, Found::new)));
        timers.startTimerWithFixedDelay(new Knock(), KNOCK_EVERY);
    }

    /** @param listener is called on this actor's thread; must not block */
    static Behavior<Command> create(Listener listener) {
        return Behaviors.supervise(Behaviors.<Command>setup(
                        context -> Behaviors.withTimers(timers -> new DoorFinder(context, timers, listener))))
                .onFailure(SupervisorStrategy.restart());
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Found.class, m -> {
                    doors = m.listing().getServiceInstances(FleetDoor.KEY);
                    listener.standing(doors);
                    return knock();
                })
                .onMessage(Knock.class, m -> knock())
                .onMessage(Answered.class, m -> {
                    if (m.answer() != null) {
                        listener.answered(m.door(), m.answer());
                    }
                    return this;
                })
                .build();
    }

    private Behavior<Command> knock() {
        for (ActorRef<FleetDoor.Command> door : doors) {
            getContext()
                    .ask(
                            FleetDoor.Answer.class,
                            door,
                            ANSWER,
                            FleetDoor.Knock::new,
                            (answer, failure) -> new Answered(door, answer));
        }
        return this;
    }
}
