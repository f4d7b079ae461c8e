package io.zitipekko.actors.router.fleet;

import io.zitipekko.actors.fleet.FleetEndpoint;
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
final class EndpointFinder extends AbstractBehavior<EndpointFinder.Command> {
    private static final Duration KNOCK_EVERY = Duration.ofSeconds(2);
    private static final Duration ANSWER = Duration.ofSeconds(5);

    /** Messages of this actor. */
    sealed interface Command {}

    private record Found(Receptionist.Listing listing) implements Command {}

    private record Knock() implements Command {}

    private record Answered(ActorRef<FleetEndpoint.Command> door, FleetEndpoint.@Nullable Answer answer)
            implements Command {}

    /** Receives the results. */
    interface Listener {
        /** These doors exist. */
        void standing(Set<ActorRef<FleetEndpoint.Command>> doors);

        void answered(ActorRef<FleetEndpoint.Command> door, FleetEndpoint.Answer answer);
    }

    private final Listener listener;
    private Set<ActorRef<FleetEndpoint.Command>> doors = Set.of();

    private EndpointFinder(ActorContext<Command> context, TimerScheduler<Command> timers, Listener listener) {
        super(context);
        this.listener = listener;
        context.getSystem()
                .receptionist()
                .tell(Receptionist.subscribe(
                        FleetEndpoint.KEY, context.messageAdapter(Receptionist.Listing.class, Found::new)));
        timers.startTimerWithFixedDelay(new Knock(), KNOCK_EVERY);
    }

    /** @param listener is called on this actor's thread; must not block */
    static Behavior<Command> create(Listener listener) {
        return Behaviors.supervise(Behaviors.<Command>setup(
                        context -> Behaviors.withTimers(timers -> new EndpointFinder(context, timers, listener))))
                .onFailure(SupervisorStrategy.restart());
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Found.class, m -> {
                    doors = m.listing().getServiceInstances(FleetEndpoint.KEY);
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
        for (ActorRef<FleetEndpoint.Command> door : doors) {
            getContext()
                    .ask(
                            FleetEndpoint.Answer.class,
                            door,
                            ANSWER,
                            FleetEndpoint.Knock::new,
                            (answer, failure) -> new Answered(door, answer));
        }
        return this;
    }
}
