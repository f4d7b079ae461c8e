package io.zitipekko.actors.controller.session;

import io.zitipekko.actors.controller.login.AuthQuery;
import io.zitipekko.actors.model.entity.ApiSession;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.id.ExternalJwtSignerId;
import io.zitipekko.actors.token.oidc.OidcClaims;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * An API session that may be used at this moment. The caller presented its token, its identity exists and is enabled,
 * and the session has not expired.
 *
 * @param session the stored session, or one built from its access token
 * @param identity the owner of the session
 * @param lastActivityAt last use that this controller knows
 * @param timeout time from the last activity to the end of the session
 * @param authQueries second factors that the session still lacks. A stored session always lacks a required token of an external
 *     signer, which comes with each request
 * @param access the claims of its access token; empty for a stored session
 */
public record AuthenticatedSession(
        ApiSession session,
        Identity identity,
        Instant lastActivityAt,
        Duration timeout,
        List<AuthQuery> authQueries,
        Optional<OidcClaims> access) {
    public AuthenticatedSession {
        authQueries = List.copyOf(authQueries);
    }

    /**
     * The second factors that are still missing if the request has valid tokens of these signers. Until none is
     * missing, the session permits only a few calls.
     */
    public List<AuthQuery> outstanding(Set<ExternalJwtSignerId> signers) {
        return authQueries.stream()
                .filter(query -> !(query instanceof AuthQuery.ExternalToken token && signers.contains(token.id())))
                .toList();
    }

    /**
     * Whether the API accepts the token only with a certificate that no router can get (decision 0021). A certificate of an
     * unbound session proves nothing, because its token is enough to get one.
     */
    public boolean provesCertificate() {
        return access.map(claims -> !claims.isBearer()).orElse(session.bound());
    }

    /** The same session after a use that its actor may not have published yet. */
    public AuthenticatedSession usedAt(Instant at) {
        return new AuthenticatedSession(session, identity, at, timeout, authQueries, access);
    }

    /** The end of the session if it is not used until then. */
    public Instant expiresAt() {
        return lastActivityAt.plus(timeout);
    }
}
