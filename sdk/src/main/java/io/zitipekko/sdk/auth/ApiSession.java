package io.zitipekko.sdk.auth;

import io.zitipekko.transport.identity.Identity;
import java.time.Duration;
import java.util.Objects;

/**
 * An API session of this application (protocol/05 sections 5.1 and 6).
 *
 * @param id id of the session; not a secret
 * @param token secret that identifies the session to controllers
 * @param identityId id of the identity that logged in
 * @param identityName name of that identity; hosts receive it with each dial
 * @param lifetime lifetime of the token. A session that controllers store has no such limit: it ends when it is not
 *     used for this time
 * @param routerIdentity certificate and key for connections to edge routers
 * @param routerToken secret that identifies the session to routers
 */
public record ApiSession(
        String id,
        String token,
        String identityId,
        String identityName,
        Duration lifetime,
        Identity routerIdentity,
        String routerToken) {
    public ApiSession {
        Objects.requireNonNull(token, "token");
        Objects.requireNonNull(routerToken, "routerToken");
    }

    /** A session with one token for controllers and routers. */
    public ApiSession(
            String id,
            String token,
            String identityId,
            String identityName,
            Duration lifetime,
            Identity routerIdentity) {
        this(id, token, identityId, identityName, lifetime, routerIdentity, token);
    }

    /** Whether the token is an access token. Controllers and routers verify such a token themselves. */
    public boolean hasAccessToken() {
        return new SessionToken(token).isAccessToken();
    }

    @Override
    public String toString() {
        return "ApiSession[" + id + " of " + identityName + "]";
    }
}
