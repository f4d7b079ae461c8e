package io.zitipekko.actors.controller.fabric.circuit;

import io.zitipekko.actors.controller.fabric.circuit.dial.CircuitAdmission;
import io.zitipekko.actors.controller.fabric.circuit.dial.CircuitDial;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.EdgeRouter;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.policy.SessionAccess;
import io.zitipekko.actors.model.type.EdgeRouters;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Services;
import java.time.Instant;
import java.util.Optional;

/**
 * Checks whether a circuit may continue in a state of the model. The dialer must still be allowed to dial and the host
 * to host, each over the router at its end. These are the same checks as for the dial. Without side effects.
 */
public final class CircuitAccess {
    private CircuitAccess() {}

    /** The reason why the circuit must end; empty if it may continue. */
    public static Optional<String> lost(CircuitTable.Entry circuit, ModelView view, Instant now) {
        return dialerLost(circuit.dial(), circuit.ingress(), view, now).or(() -> hostLost(circuit, view, now));
    }

    /** The same for the host alone, if this state of the model has admitted the dialer. */
    static Optional<String> hostLost(CircuitTable.Entry circuit, ModelView view, Instant now) {
        return circuit.ends().flatMap(end -> hostLost(end, circuit.dial(), view, now));
    }

    /** The same for an open circuit of any controller. */
    public static Optional<String> lost(CircuitUpdate circuit, ModelView view, Instant now) {
        return circuit.toDial(view)
                .map(dial -> dialerLost(dial, new RouterId(circuit.nodes().get(0)), view, now)
                        .or(() ->
                                hostLost(new CircuitTable.Ends(circuit.toPlan(), circuit.hostedBy()), dial, view, now)))
                .orElse(Optional.of("its service was deleted"));
    }

    /** Whether one of these reasons leaves both ends their access, so that they may resume at other routers. */
    static boolean concernsRouter(String reason) {
        return reason.contains(" router");
    }

    private static Optional<String> dialerLost(CircuitDial dial, RouterId ingress, ModelView view, Instant now) {
        ServiceId service = dial.service().id();
        if (view.get(Services.TYPE, service).isEmpty()) {
            return Optional.of("its service was deleted");
        }
        if (!mayServe(ingress, view)) {
            return Optional.of("the dialing router was deleted or disabled");
        }
        Optional<String> sessionLost = dial.access().flatMap(access -> access.lost(view));
        if (sessionLost.isPresent()) {
            return Optional.of("its " + sessionLost.get());
        }
        if (dial.identity().isEmpty()) {
            return CircuitAdmission.mayUse(ingress, dial.service(), view)
                    ? Optional.empty()
                    : Optional.of("its service is no longer allowed on router " + ingress);
        }
        return identityLost(
                "its identity", dial.identity().get(), dial.access(), service, PolicyType.DIAL, ingress, view, now);
    }

    private static Optional<String> hostLost(CircuitTable.Ends end, CircuitDial dial, ModelView view, Instant now) {
        if (!mayServe(end.router(), view)) {
            return Optional.of("the hosting router was deleted or disabled");
        }
        Optional<SessionAccess> by = end.hostedBy();
        Optional<String> sessionLost = by.flatMap(access -> access.lost(view));
        if (sessionLost.isPresent()) {
            return Optional.of("its host's " + sessionLost.get());
        }
        return end.host()
                .flatMap(host -> identityLost(
                        "its host", host, by, dial.service().id(), PolicyType.BIND, end.router(), view, now));
    }

    private static Optional<String> identityLost(
            String who,
            IdentityId identity,
            Optional<SessionAccess> access,
            ServiceId service,
            PolicyType type,
            RouterId router,
            ModelView view,
            Instant now) {
        if (view.get(Identities.TYPE, identity).map(i -> i.disabled(now)).orElse(true)) {
            return Optional.of(who + " is deleted or disabled");
        }
        // A router that dials or hosts by itself has no device, so it cannot pass a posture check.
        if (!(access.isPresent()
                ? access.get().admits(view, identity, service, type, now)
                : view.policies().allowsUnchecked(identity, service, type))) {
            return Optional.of(who + " no longer has " + type + " permission for the service");
        }
        return view.policies().mayUse(identity, service, router, type)
                ? Optional.empty()
                : Optional.of(who + " may no longer use router " + router + " for the service");
    }

    private static boolean mayServe(RouterId router, ModelView view) {
        return view.get(EdgeRouters.TYPE, router).filter(EdgeRouter::trusted).isPresent();
    }
}
