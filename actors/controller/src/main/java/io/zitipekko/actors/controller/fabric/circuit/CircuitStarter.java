package io.zitipekko.actors.controller.fabric.circuit;

import io.zitipekko.actors.controller.fabric.circuit.dial.CircuitAdmission;
import io.zitipekko.actors.controller.fabric.circuit.dial.DialRequest;
import io.zitipekko.actors.controller.fabric.router.ConnectedRouter;
import io.zitipekko.actors.controller.session.DialAuthorizer;
import io.zitipekko.actors.controller.session.Parties;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.TerminatorId;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.edge.EdgeErrorCode;
import io.zitipekko.transport.edge.RetryHint;
import io.zitipekko.transport.eventloop.EventLoopConfigurator;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * Starts a {@link CircuitActor} for each request of a router. Resumes after a failure: its own state is only a count. If
 * the actor of a circuit fails, it stops, and {@link Circuits} unroutes the circuit.
 *
 * <p>This actor runs on the event loop, and so does each circuit whose steps are all short. Then the thread that reads
 * a router's message also writes what follows from it. Waking other threads costs more than the rest of a dial.
 */
public final class CircuitStarter extends AbstractBehavior<CircuitStarter.Command> {
    /** The messages of this actor. */
    public sealed interface Command {}

    private record Dial(ConnectedRouter router, Message request) implements Command {}

    /** A circuit is open. */
    record Opened(ActorRef<CircuitActor.Command> circuit) implements Command {}

    /** The router of a terminator does not know the terminator. */
    record TerminatorInvalid(TerminatorId id) implements Command {}

    private static final Props ON_EVENT_LOOP = DispatcherSelector.fromConfig(EventLoopConfigurator.DISPATCHER);

    /** A search for a path may have to read all links. */
    private static final int FEW_LINKS = 500;

    /** All terminators may belong to the dialed service. */
    private static final int FEW_TERMINATORS = 1000;

    /** One change may end or move all circuits, and sockets would wait behind them. */
    private static final int FEW_CIRCUITS = 1000;

    private final CircuitContext state;
    private final CircuitAdmission admission;
    private final OpeningCircuits opening;
    private final ActorRef<Circuits.Command> circuits;

    /** The children that have not stopped yet. */
    private int running;

    /** Starts this actor as a child of the caller. */
    public static ActorRef<Command> spawn(
            ActorContext<?> parent,
            CircuitContext state,
            DialAuthorizer authorizer,
            ActorRef<Circuits.Command> circuits) {
        Behavior<Command> behavior =
                Behaviors.setup(context -> new CircuitStarter(context, state, authorizer, circuits));
        return parent.spawn(
                Behaviors.supervise(behavior).onFailure(SupervisorStrategy.resume()), "circuit-starter", ON_EVENT_LOOP);
    }

    /**
     * Passes on a router's request for a circuit. It counts towards the router's limit while it waits, because a router
     * can send requests faster than circuits start.
     *
     * @param request one of the five kinds in protocol/03 section 8.1
     */
    public static void submit(ActorRef<Command> starter, ConnectedRouter router, Message request) {
        router.throttle().arrived(request);
        starter.tell(new Dial(router, request));
    }

    private CircuitStarter(
            ActorContext<Command> context,
            CircuitContext state,
            DialAuthorizer authorizer,
            ActorRef<Circuits.Command> circuits) {
        super(context);
        this.state = state;
        this.admission = new CircuitAdmission(state.model(), authorizer);
        this.opening = new OpeningCircuits(admission);
        this.circuits = circuits;
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Dial.class, this::dial)
                .onMessage(Opened.class, opened -> {
                    opening.end(opened.circuit().unsafeUpcast());
                    return this;
                })
                .onMessage(TerminatorInvalid.class, invalid -> {
                    circuits.tell(new Circuits.TerminatorInvalid(invalid.id()));
                    return this;
                })
                .onSignal(Terminated.class, this::stopped)
                .build();
    }

    private Behavior<Command> dial(Dial dial) {
        dial.router().throttle().handled(dial.request());
        RouterId router = dial.router().id();
        DialRequest request = new DialRequest(dial.router(), dial.request(), state.others());
        Optional<String> stale = state.lease().refusal();
        if (stale.isPresent()) {
            request.refer(stale.get());
            state.events().publish(dial.router().refusal(state.now(), PolicyType.DIAL, Parties.UNKNOWN, stale.get()));
            return this;
        }
        if (opening.isFull(router)) {
            request.refuse(
                    EdgeErrorCode.INTERNAL, RetryHint.TOO_BUSY, "router " + router + " has too many pending circuits");
            return this;
        }
        ActorRef<CircuitActor.Command> circuit = getContext()
                .spawnAnonymous(
                        CircuitActor.create(state, opening, getContext().getSelf(), request),
                        isShort(dial.request()) ? ON_EVENT_LOOP : Props.empty());
        running++;
        opening.begin(circuit.unsafeUpcast(), router);
        getContext().watch(circuit);
        return this;
    }

    /** Whether no step of this circuit will hold up a socket. */
    private boolean isShort(Message request) {
        return running < FEW_CIRCUITS
                && state.links().links().size() <= FEW_LINKS
                && state.terminators().count() <= FEW_TERMINATORS
                && admission.isQuick(request);
    }

    private Behavior<Command> stopped(Terminated circuit) {
        running--;
        opening.end(circuit.getRef());
        if (circuit instanceof ChildFailed failed) {
            circuits.tell(new Circuits.Failed(failed.getRef(), failed.getCause()));
        }
        return this;
    }
}
