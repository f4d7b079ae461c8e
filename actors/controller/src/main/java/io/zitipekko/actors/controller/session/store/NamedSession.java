package io.zitipekko.actors.controller.session.store;

import io.zitipekko.actors.controller.session.AuthenticatedSession;
import io.zitipekko.actors.controller.session.token.TokenSessions;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Entity.Meta;
import io.zitipekko.actors.model.entity.Session;
import io.zitipekko.actors.model.type.Sessions;
import io.zitipekko.actors.model.type.registry.Orphans;
import io.zitipekko.actors.token.ServiceSessionClaims;
import java.util.Map;
import java.util.Optional;

/** Finds the service session that a token names. It is either stored, or signed for an access token and not revoked. */
final class NamedSession {
    private NamedSession() {}

    /** Empty if the session has ended or belongs to another API session than {@code owner}. */
    static Optional<Session> of(ModelView view, AuthenticatedSession owner, ServiceSessionClaims claims) {
        if (!claims.apiSessionId().equals(owner.session().id())
                || !claims.identityId().equals(owner.identity().id())) {
            return Optional.empty();
        }
        return owner.access().isPresent() ? signed(view, claims) : stored(view, claims);
    }

    private static Optional<Session> stored(ModelView view, ServiceSessionClaims claims) {
        return Orphans.standing(view, Sessions.TYPE, claims.sessionId())
                .filter(session -> session.apiSessionId().equals(claims.apiSessionId())
                        && session.identityId().equals(claims.identityId())
                        && session.serviceId().equals(claims.serviceId())
                        && session.type() == claims.type());
    }

    private static Optional<Session> signed(ModelView view, ServiceSessionClaims claims) {
        return claims.legacy() || TokenSessions.right(claims).isRevoked(view)
                ? Optional.empty()
                : Optional.of(new Session(
                        claims.sessionId(),
                        Meta.created(claims.issuedAt(), Map.of()),
                        claims.apiSessionId(),
                        claims.identityId(),
                        claims.serviceId(),
                        claims.type()));
    }
}
