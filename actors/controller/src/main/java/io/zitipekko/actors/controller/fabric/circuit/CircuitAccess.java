package io.zitipekko.actors.controller.fabric.circuit;

import io.zitipekko.actors.controller.fabric.circuit.dial.CircuitAdmission;
import io.zitipekko.actors.controller.fabric.circuit.dial.CircuitDial;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.policy.verdict.EndCause;
import io.zitipekko.actors.model.policy.verdict.Origin;
import io.zitipekko.actors.model.policy.verdict.SessionOrigin;
import io.zitipekko.actors.model.policy.verdict.Use;
import io.zitipekko.actors.model.policy.verdict.Verdicts;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Services;
import java.time.Instant;
import java.util.Optional;

/**
 * Checks whether a circuit may continue in a state of the model. The dialer must still be allowed to dial and the host
 * to host, each over the router at its end. These are the same checks as for the dial. Without side effects.
 */
public final class CircuitAccess {
    /** @param ofRouter whether both ends keep their access, so that they may resume at other routers */
    public record Loss(String reason, boolean ofRouter) {}

    private static final Loss SERVICE_DELETED = new Loss("its service was deleted", false);

    private CircuitAccess() {}

    /** The reason why the circuit must end; empty if it may continue. */
    public static Optional<Loss> lost(CircuitTable.Entry circuit, ModelView view, Instant now) {
        return dialerLost(circuit.dial(), circuit.ingress(), view, now).or(() -> hostLost(circuit, view, now));
    }

    /** The same for the host alone, if this state of the model has admitted the dialer. */
    static Optional<Loss> hostLost(CircuitTable.Entry circuit, ModelView view, Instant now) {
        return circuit.ends().flatMap(end -> hostLost(end, circuit.dial(), view, now));
    }

    /** The same for an open circuit of any controller. */
    public static Optional<Loss> lost(CircuitUpdate circuit, ModelView view, Instant now) {
        return circuit.toDial(view)
                .map(dial -> dialerLost(dial, new RouterId(circuit.nodes().getFirst()), view, now)
                        .or(() ->
                                hostLost(new CircuitTable.Ends(circuit.toPlan(), circuit.hostedBy()), dial, view, now)))
                .orElse(Optional.of(SERVICE_DELETED));
    }

    private static Optional<Loss> dialerLost(CircuitDial dial, RouterId ingress, ModelView view, Instant now) {
        ServiceId service = dial.service().id();
        if (view.get(Services.TYPE, service).isEmpty()) {
            return Optional.of(SERVICE_DELETED);
        }
        Optional<String> cutOut = dial.cutOut(view);
        if (cutOut.isPresent()) {
            return Optional.of(new Loss(cutOut.get(), false));
        }
        if (!mayServe(ingress, view)) {
            return Optional.of(new Loss("the dialing router was deleted or disabled", true));
        }

        if (dial.identity().isEmpty()) {
            return CircuitAdmission.mayUse(ingress, dial.service(), view)
                    ? Optional.empty()
                    : Optional.of(new Loss("its service is no longer allowed on router " + ingress, true));
        }
        return lost(
                "its ", dial.identity().get(), dial.access(), Use.over(ingress, service, PolicyType.DIAL), view, now);
    }

    private static Optional<Loss> hostLost(CircuitTable.Ends end, CircuitDial dial, ModelView view, Instant now) {
        if (!mayServe(end.router(), view)) {
            return Optional.of(new Loss("the hosting router was deleted or disabled", true));
        }
        Use use = Use.over(end.router(), dial.service().id(), PolicyType.BIND);
        return end.host().flatMap(host -> lost("its host's ", host, end.hostedBy(), use, view, now));
    }

    /** @param session empty if a router dials or hosts by itself */
    private static Optional<Loss> lost(
            String whose, IdentityId identity, Optional<SessionOrigin> session, Use use, ModelView view, Instant now) {
        Origin origin = session.isPresent() ? session.get() : new Origin.Tunneler(identity);
        return Verdicts.of(view, origin, use, now)
                .cause()
                .map(cause -> new Loss(
                        whose
                                + switch (cause) {
                                    case NOT_PERMITTED ->
                                        "identity no longer has " + use.type() + " permission for the service";
                                    case ROUTER_NOT_PERMITTED ->
                                        "identity may no longer use router "
                                                + use.router().orElseThrow() + " for the service";
                                    default -> cause.text();
                                },
                        // Without another router, the connection has nowhere to resume.
                        cause == EndCause.ROUTER_NOT_PERMITTED
                                && !view.policies()
                                        .routers(identity, use.service(), use.type())
                                        .isEmpty()));
    }

    private static boolean mayServe(RouterId router, ModelView view) {
        return view.get(EdgeRouters.TYPE, router).filter(EdgeRouter::active).isPresent();
    }
}
