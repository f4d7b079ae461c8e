package io.zitipekko.actors.router.edge.session;

import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.id.SessionId;
import io.zitipekko.actors.router.datamodel.RouterDataModel;

/**
 * The right behind a connection or listener: to dial or to bind one service. It comes from a service session or, with an
 * access token, from the policies alone.
 *
 * <p>The router's copy of the model may be older than the controller's decision about a legacy session. So a right
 * counts as lost only if the copy contained it before. {@link #judge} remembers that.
 */
public final class Grant {
    private static final SessionId NO_SESSION = new SessionId("none");

    private final PolicyType type;
    private final ServiceId service;
    private final SessionId session;
    private final String token;
    private volatile boolean seen;

    public Grant(PolicyType type, ServiceId service, SessionId session, String token) {
        this.type = type;
        this.service = service;
        this.session = session;
        this.token = token;
    }

    /** A dial or bind without a service session. */
    public static Grant byPolicies(PolicyType type, ServiceId service) {
        return new Grant(type, service, NO_SESSION, "");
    }

    /** Whether the right comes from a service session. If not, {@link #session} and {@link #token} have no meaning. */
    public boolean isOfSession() {
        return !token.isEmpty();
    }

    public PolicyType type() {
        return type;
    }

    public ServiceId service() {
        return service;
    }

    public SessionId session() {
        return session;
    }

    /** The service session's token, secret. */
    public String token() {
        return token;
    }

    /** Checks policies and posture again. Returns false if the right is lost. */
    public boolean judge(ServiceAccess access, EdgeSession owner) {
        if (access.of(owner, service, type) instanceof RouterDataModel.Access.Granted) {
            seen = true;
            return true;
        }
        return owner.kind() == EdgeSession.Kind.LEGACY && !seen;
    }

    @Override
    public String toString() {
        return "Grant[" + type + " " + service + ", session " + session + "]";
    }
}
