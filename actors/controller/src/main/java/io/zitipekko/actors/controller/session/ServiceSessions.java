package io.zitipekko.actors.controller.session;

import io.zitipekko.actors.model.Proposal;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Session;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.id.SessionId;
import io.zitipekko.actors.token.ServiceSessionClaims;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Service sessions. Each permits one API session to dial or bind one service (protocol/05 section 9). Thread-safe. */
public interface ServiceSessions {
    /**
     * Finds or creates the API session's only session of this type for this service. The stage fails only if the model
     * cannot be written.
     */
    CompletionStage<ServiceSessionResult> open(AuthenticatedSession session, ServiceId service, PolicyType type);

    /**
     * Opens a service session of an access token again, with the same id and the present routers. Empty if the right is lost, if there is no router for the
     * service, or if the id is not of such a session.
     */
    Optional<ServiceSessionResult.Granted> renewed(AuthenticatedSession session, SessionId id);

    /** The service sessions of an API session. */
    List<Session> of(AuthenticatedSession session);

    /** Finds a service session by its id. Empty if it belongs to another API session. */
    Optional<Session> find(AuthenticatedSession session, SessionId id);

    /** Finds the service session that a token names. Empty if it has ended or belongs to another API session. */
    Optional<Session> find(AuthenticatedSession session, ServiceSessionClaims claims);

    /** Ends a service session. Completes with false if it does not exist. */
    CompletionStage<Boolean> delete(SessionId id, Proposal.Author author);
}
