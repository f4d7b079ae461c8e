package io.zitipekko.actors.controller.session;

import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;

/**
 * Decides whether a router may open a circuit or keep a terminator for an SDK. Both tokens must be valid, belong
 * together and have the requested type. A policy must still permit the use, and the identity and the service must be
 * allowed on this router (protocol/03 section 8.2, rows 2 to 4). Only reads, and answers within microseconds.
 * Thread-safe.
 */
public interface DialAuthorizer {
    /**
     * @param apiSessionToken token from the SDK's hello to the router
     * @param serviceSessionToken token from the SDK's Connect or Bind
     * @param type the requested use
     * @param router the requesting router, proved by its channel
     */
    DialDecision decide(String apiSessionToken, String serviceSessionToken, PolicyType type, RouterId router);

    /**
     * Decides a dial without a service session. The router has already checked it by its data model (protocol/03
     * section 8.2, row 2c).
     *
     * @param accessToken token that the SDK sent to the router
     * @param said the dialer's identity, as the router claims
     * @param service the service to dial
     */
    DialDecision decide(String accessToken, IdentityId said, ServiceId service, RouterId router);

    /** Decides a bind without a service session. The router has already checked the posture, as for a dial. */
    DialDecision decideBind(String accessToken, ServiceId service, RouterId router);

    /**
     * Whether a decision must first verify a signature, which may take a millisecond.
     *
     * @param serviceSessionToken empty for a dial without a service session
     */
    boolean mustVerify(String apiSessionToken, String serviceSessionToken);

    /**
     * Repeats a decision with the newest state of the model. Does not verify the signatures of the tokens again,
     * because they cannot change.
     *
     * @param allowed the earlier decision
     * @param type type of that decision
     * @param router router of that decision
     */
    DialDecision confirm(DialDecision.Allowed allowed, PolicyType type, RouterId router);
}
