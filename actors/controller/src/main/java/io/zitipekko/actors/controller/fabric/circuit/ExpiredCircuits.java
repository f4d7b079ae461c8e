package io.zitipekko.actors.controller.fabric.circuit;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Grant;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.GrantId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.policy.LostAccess;
import io.zitipekko.transport.xgress.PathNotice;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Ends the circuits that only an expired grant has allowed. Part of the state of {@link Circuits}. */
final class ExpiredCircuits {
    static final Duration INTERVAL = Duration.ofMillis(200);

    private final CircuitContext state;
    private Map<GrantId, Grant> handled = Map.of();

    ExpiredCircuits(CircuitContext state) {
        this.state = state;
    }

    void end() {
        ModelView view = state.model().view();
        Set<EntityId> holders = new HashSet<>();
        Set<String> overdue = new HashSet<>();
        for (Grant grant : view.expiredGrants().values()) {
            if (grant.equals(handled.get(grant.id()))) {
                overdue.add(grant.serviceId().value());
            } else {
                holders.addAll(view.policies().selectedIdentities(grant.policyId()));
            }
        }
        for (CircuitTable.Entry entry : state.circuits().concerning(new LostAccess(false, holders))) {
            CircuitAccess.lost(entry, view, state.now())
                    .ifPresent(reason -> entry.actor().tell(CircuitActor.Remove.ofAccess(reason)));
        }
        if (!overdue.isEmpty()) {
            endOfOthers(view, overdue);
        }
        handled = view.expiredGrants();
    }

    /**
     * The owners have had their turn. Those of the remaining circuits may be gone, and without a leader nobody adopts a circuit,
     * and the routers hear of no deletion.
     */
    private void endOfOthers(ModelView view, Set<String> services) {
        for (CircuitUpdate circuit : state.remoteCircuits().all()) {
            if (services.contains(circuit.service())
                    && hadGrant(circuit, view)
                    && CircuitAccess.lost(circuit, view, state.now()).isPresent()) {
                OpenCircuit.tellEnds(state, circuit.toStatus(), PathNotice.ACCESS_LOST, true);
                Adoption.drop(state, circuit, true);
            }
        }
    }

    /** This controller may be behind. It must not end what a newer policy allows to somebody else. */
    private static boolean hadGrant(CircuitUpdate circuit, ModelView view) {
        String dialer = circuit.dialer();
        return dialer != null
                && view.withExpired(Map.of())
                        .policies()
                        .hasGrant(new IdentityId(dialer), new ServiceId(circuit.service()));
    }
}
