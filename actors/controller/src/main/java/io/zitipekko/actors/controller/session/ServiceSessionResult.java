package io.zitipekko.actors.controller.session;

import io.zitipekko.actors.model.entity.Session;
import io.zitipekko.actors.model.id.PostureCheckId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.id.ServicePolicyId;
import java.util.Map;
import java.util.Set;

/** The answer to a request for a service session (protocol/05 section 9.1). */
public sealed interface ServiceSessionResult {
    /**
     * The identity may use the service.
     *
     * @param session the service session
     * @param token the signed token for the session; its {@code jti} is the session's id
     * @param routers routers through which the identity may reach the service, online or not; never empty
     */
    record Granted(Session session, String token, Set<RouterId> routers) implements ServiceSessionResult {
        @Override
        public String toString() {
            return "Granted[" + session.id() + ", token ***]";
        }
    }

    /** The service does not exist, or the identity may neither dial nor bind it: 404. */
    record ServiceNotVisible(ServiceId serviceId) implements ServiceSessionResult {}

    /** The identity sees the service but may not use it in this way: 400 {@code COULD_NOT_VALIDATE}. */
    record NotPermitted(ServiceId serviceId) implements ServiceSessionResult {}

    /**
     * The device fails at least one posture check of each policy that grants the use: 409 {@code INVALID_POSTURE}.
     *
     * @param failing the failed checks by policy
     */
    record PostureFailed(ServiceId serviceId, Map<ServicePolicyId, Set<PostureCheckId>> failing)
            implements ServiceSessionResult {}

    /** The identity and the service have no router in common: 400 {@code NO_EDGE_ROUTERS_AVAILABLE}. */
    record NoRouters() implements ServiceSessionResult {}
}
