package io.zitipekko.actors.controller.fabric.circuit;

import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.SessionId;
import io.zitipekko.actors.model.policy.verdict.SessionOrigin;
import io.zitipekko.actors.model.policy.verdict.StoredOrigin;
import io.zitipekko.actors.model.policy.verdict.TokenOrigin;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The right of a session in its form between controllers: a stored session if {@code session} is there, otherwise an
 * access token.
 *
 * @param issuedAt the time of an access token's log-in, in seconds
 */
public record AccessUpdate(
        String apiSession,
        @Nullable String session,
        @Nullable String identity,
        List<String> tokenIds,
        List<String> credentials,
        long issuedAt) {

    public static AccessUpdate of(SessionOrigin access) {
        if (access instanceof StoredOrigin stored) {
            return new AccessUpdate(
                    stored.apiSessionId().value(),
                    Objects.requireNonNull(stored.session()).value(),
                    null,
                    List.of(),
                    List.of(),
                    0);
        }
        TokenOrigin token = (TokenOrigin) access;
        return new AccessUpdate(
                token.apiSessionId().value(),
                null,
                token.identityId().value(),
                token.tokenIds(),
                token.credentials(),
                token.since().getEpochSecond());
    }

    public SessionOrigin toAccess() {
        ApiSessionId api = new ApiSessionId(apiSession);
        if (session != null) {
            return new StoredOrigin(api, new SessionId(session));
        }
        if (identity == null) {
            throw new IllegalArgumentException("access update has neither a session nor an identity");
        }
        return new TokenOrigin(tokenIds, api, new IdentityId(identity), credentials, Instant.ofEpochSecond(issuedAt));
    }
}
