package io.zitipekko.actors.controller.fabric.control.request;

import com.google.protobuf.InvalidProtocolBufferException;
import io.zitipekko.actors.controller.fabric.PeerView;
import io.zitipekko.actors.controller.fabric.circuit.CircuitActor;
import io.zitipekko.actors.controller.fabric.circuit.CircuitRelay;
import io.zitipekko.actors.controller.fabric.circuit.CircuitRelay.Kind;
import io.zitipekko.actors.controller.fabric.circuit.CircuitStarter;
import io.zitipekko.actors.controller.fabric.circuit.dial.RoutePlan;
import io.zitipekko.actors.controller.fabric.link.Links;
import io.zitipekko.actors.controller.fabric.router.ConnectedRouter;
import io.zitipekko.actors.controller.status.LinkId;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.ControlHeader;
import io.zitipekko.transport.control.RouteResult;
import io.zitipekko.transport.control.proto.CircuitConfirmation;
import io.zitipekko.transport.control.proto.Fault;
import io.zitipekko.transport.control.proto.FaultSubject;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.xgress.CircuitId;
import java.time.Duration;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Handles requests for circuits and reports of broken circuits and links (protocol/03 sections 8.4 and 8.6).
 *
 * @param relay passes reports to other owners
 */
public record CircuitReports(
        PeerView others, CircuitRelay relay, ActorRef<CircuitStarter.Command> starter, ActorRef<Links.Command> links)
        implements ControlRequests.Subject {
    private static final Duration MAX_LIFETIME = Duration.ofDays(36_500);

    /** An unknown circuit that was idle for longer has lost its other end. */
    private static final Duration LEFT_AFTER = Duration.ofDays(1);

    @Override
    public void register(ControlRequests handlers) {
        handlers.onQuick(ControlContentType.CIRCUIT_REQUEST, this::dial)
                .onQuick(ControlContentType.CREATE_CIRCUIT_REQUEST, this::dial)
                .onQuick(ControlContentType.CREATE_CIRCUIT_V2_REQUEST, this::dial)
                .onQuick(ControlContentType.CREATE_CIRCUIT_V3_REQUEST, this::dial)
                .onQuick(ControlContentType.CREATE_TUNNEL_CIRCUIT_V2_REQUEST, this::dial)
                .onQuick(ControlContentType.ROUTE_RESULT, this::routed)
                .onQuick(ControlContentType.FAULT, this::fault)
                .onQuick(ControlContentType.HOST_REFUSED, this::hostRefused)
                .on(ControlContentType.CIRCUIT_CONFIRMATION, this::confirmation);
    }

    private void dial(ConnectedRouter router, Message message) {
        CircuitStarter.submit(starter, router, message);
    }

    private void routed(ConnectedRouter router, Message message) {
        RouteResult result = RouteResult.from(message);
        CircuitId id = new CircuitId(result.circuitId());
        Optional<ActorRef<CircuitActor.Command>> owner = relay.owner(id);
        if (owner.isPresent()) {
            owner.get().tell(new CircuitActor.Routed(router.id(), result));
        } else if (result.attempt() != RoutePlan.REROUTE_ATTEMPT) {
            router.unroute(id, true);
        }
    }

    private void hostRefused(ConnectedRouter router, Message message) {
        message.headers()
                .string(ControlHeader.REFUSED_CIRCUIT)
                .map(CircuitId::new)
                .flatMap(relay::owner)
                .ifPresent(owner ->
                        owner.tell(new CircuitActor.HostRefused(router.id(), PlainText.of(message.bodyText()))));
    }

    private void fault(ConnectedRouter router, Message message) throws InvalidProtocolBufferException {
        Fault fault = Fault.parseFrom(message.bodyBytes());
        switch (fault.getSubject()) {
            case INGRESS_FAULT, EGRESS_FAULT -> {
                CircuitId circuit = new CircuitId(fault.getId());
                if (!relay.report(router.id(), circuit, Kind.END_CLOSED, lifetime(message))) {
                    router.unroute(circuit, false);
                }
            }
            case FORWARD_FAULT, UNKNOWN_OWNER_FORWARD_FAULT -> forwardFaults(router, fault);
            case LINK_FAULT, LINK_DUPLICATE ->
                links.tell(new Links.Faulted(
                        router.id(),
                        new LinkId(fault.getId()),
                        fault.getIteration(),
                        fault.getSubject() == FaultSubject.LINK_DUPLICATE));
            case UNRECOGNIZED -> throw new InvalidProtocolBufferException("fault with an unknown subject");
        }
    }

    /** Zero if the router does not tell it. Otherwise it is rounded up. */
    private static Duration lifetime(Message fault) {
        long millis = fault.headers().uint64(ControlHeader.CIRCUIT_LIFETIME).orElse(-1);
        return millis < 0 || millis > MAX_LIFETIME.toMillis() ? Duration.ZERO : Duration.ofMillis(millis + 1);
    }

    private void forwardFaults(ConnectedRouter router, Fault fault) {
        boolean ours = fault.getSubject() == FaultSubject.FORWARD_FAULT;
        for (String id : fault.getId().split(" ")) {
            if (id.isEmpty()) {
                continue;
            }
            CircuitId circuit = new CircuitId(id);
            if (ours) {
                report(router, circuit, Kind.FAULT, Duration.ZERO);
            } else {
                // Each controller gets this report, and only the owner has an answer.
                relay.owner(circuit).ifPresent(owner -> owner.tell(new CircuitActor.ForwardFault(router.id())));
            }
        }
    }

    private void confirmation(ConnectedRouter router, Message message) throws InvalidProtocolBufferException {
        CircuitConfirmation confirmation = CircuitConfirmation.parseFrom(message.bodyBytes());
        for (String id : confirmation.getCircuitIdsList()) {
            CircuitId circuit = new CircuitId(id);
            long idle = Math.max(0, confirmation.getIdleTimesMap().getOrDefault(id, 0L));
            report(router, circuit, Kind.IDLE, Duration.ofNanos(idle));
        }
    }

    /**
     * Unroutes the circuit if no controller has it. A controller that has just started does not know yet; the router will
     * report again. One that knows nothing of the time before its start leaves idle circuits alone.
     */
    private void report(ConnectedRouter router, CircuitId circuit, Kind kind, Duration idle) {
        if (!relay.report(router.id(), circuit, kind, idle) && !others.settling()) {
            others.whenSure(() -> {
                boolean mayBeOpen = kind == Kind.IDLE && idle.compareTo(LEFT_AFTER) < 0 && relay.mayMiss();
                if (!relay.report(router.id(), circuit, kind, idle) && !mayBeOpen) {
                    router.unroute(circuit, true);
                }
            });
        }
    }
}
