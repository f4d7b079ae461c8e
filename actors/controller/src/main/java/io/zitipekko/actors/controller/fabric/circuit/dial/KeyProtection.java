package io.zitipekko.actors.controller.fabric.circuit.dial;

import io.zitipekko.actors.controller.status.RouterStatus;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Terminator;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.policy.AutoVerification;
import io.zitipekko.actors.model.policy.Vouching;
import io.zitipekko.actors.model.type.trust.TrustedRouters;
import java.util.Optional;

/** What keeps routers from swapping the keys of one dial under {@code verified: auto}: the ends' proofs, or {@link Vouching}. */
public enum KeyProtection {
    /** The rule is off, or the dial resumes a connection that has its keys. */
    NOT_NEEDED,
    /** The dialer offers proof, and its router may not carry keys without one. */
    PROOF,
    /** The dialer offers proof, and may also take a host that gives none. */
    PROOF_OR_TRUST,
    /** The dialer gives no proof. */
    TRUST;

    /** OpenZiti's earlier routers drop a host's answer to a dial, and with it the host's proof. */
    static final String PASSES_ANSWERS = "2.0.5";

    /** Empty if the dial may not enter at this router. */
    static Optional<KeyProtection> of(ModelView view, RouterId ingress, CircuitDial dial, boolean offersProof) {
        if (dial.resume().isPresent() || !AutoVerification.isOn(view, dial.service())) {
            return Optional.of(NOT_NEEDED);
        }
        boolean carried = dial.identity()
                .map(dialer -> Vouching.mayCarry(view, dialer, dial.service().id(), PolicyType.DIAL, ingress))
                .orElseGet(() -> TrustedRouters.has(view, ingress));
        if (offersProof) {
            return dial.identity().isEmpty() && !carried
                    ? Optional.empty()
                    : Optional.of(carried ? PROOF_OR_TRUST : PROOF);
        }
        return carried ? Optional.of(TRUST) : Optional.empty();
    }

    /** Whether the dial may get this terminator. */
    boolean mayReach(ModelView view, Terminator terminator, Optional<RouterStatus> router) {
        IdentityId host = terminator.hostId();
        return this == NOT_NEEDED
                || this != TRUST
                        && host != null
                        && !dropsProof(terminator, router)
                        && !Vouching.givesNoProof(view, host)
                || takesNoProof(view, terminator);
    }

    /** Whether the keys may pass without a proof from this terminator's host. A router's word for that is not enough. */
    public boolean takesNoProof(ModelView view, Terminator terminator) {
        IdentityId host = terminator.hostId();
        return switch (this) {
            case NOT_NEEDED -> true;
            case PROOF -> false;
            case PROOF_OR_TRUST ->
                (host == null || new AutoVerification(view).lacksProof(host)) && Vouching.mayCarry(view, terminator);
            case TRUST -> Vouching.mayCarry(view, terminator);
        };
    }

    /** Whether the controller tells the host to take the dial without proof. The dial must have passed {@link #mayReach}. */
    public boolean vouches(
            ModelView view, Optional<IdentityId> dialer, Terminator terminator, Optional<RouterStatus> router) {
        return this == TRUST
                ? dialer.map(new AutoVerification(view)::lacksProof).orElse(true)
                : this == PROOF_OR_TRUST && dropsProof(terminator, router);
    }

    static boolean dropsProof(Terminator terminator, Optional<RouterStatus> router) {
        return terminator.binding().equals("edge")
                && router.filter(status -> !status.isOurs() && !status.version().isAtLeast(PASSES_ANSWERS))
                        .isPresent();
    }
}
