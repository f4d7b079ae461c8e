package io.zitipekko.actors.model.policy.verdict;

import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.entity.Revocation;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RevocationId;
import io.zitipekko.actors.model.policy.EarlierRevocations;
import io.zitipekko.actors.model.type.Revocations;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The login behind an access token, which is not stored. It ends when any part of it is revoked.
 *
 * @param tokenIds ids of the access token and, if there is one, of the service session's token
 * @param credentials ids of the authenticator of the login, and of the third-party CA and the external signers behind it
 * @param since the time of the login in whole seconds, or a later time that is not later than the token's first use. Not
 *     the time at which a token was refreshed: a controller that does not know a revocation yet may refresh it
 * @param firstFactor empty where the token itself is not at hand, as in a circuit
 */
public record TokenOrigin(
        List<String> tokenIds,
        ApiSessionId apiSessionId,
        IdentityId identityId,
        List<String> credentials,
        Instant since,
        Optional<FirstFactor> firstFactor)
        implements SessionOrigin {
    public TokenOrigin {
        tokenIds = List.copyOf(tokenIds);
        credentials = List.copyOf(credentials);
    }

    public TokenOrigin(
            List<String> tokenIds,
            ApiSessionId apiSessionId,
            IdentityId identityId,
            List<String> credentials,
            Instant since) {
        this(tokenIds, apiSessionId, identityId, credentials, since, Optional.empty());
    }

    public TokenOrigin with(FirstFactor factor) {
        return new TokenOrigin(tokenIds, apiSessionId, identityId, credentials, since, Optional.of(factor));
    }

    /** Whether a revocation names a part of it. That is only one of the causes that {@link Verdicts} knows. */
    public boolean isRevoked(Entities entities) {
        return revocation(entities).isPresent();
    }

    /** Tokens have their times in whole seconds, so only a login of a later second outlives a revocation. */
    Optional<Revocation> revocation(Entities entities) {
        return latestRevocation(entities)
                .filter(revocation -> revocation.ends(since))
                .or(() -> Revocations.find(entities, Revocation.Type.IDENTITY, identityId.value())
                        .filter(revocation -> EarlierRevocations.missed(revocation, apiSessionId.value(), since)));
    }

    /** The time of the latest revocation of a part: {@link Instant#MIN} if there is none, and {@link Instant#MAX} if it is for good. */
    public Instant revokedUntil(Entities entities) {
        return latestRevocation(entities).map(TokenOrigin::time).orElse(Instant.MIN);
    }

    private Optional<Revocation> latestRevocation(Entities entities) {
        if (entities.count(Revocations.TYPE) == 0) {
            return Optional.empty();
        }
        List<Revocation> found = new ArrayList<>();
        Revocations.find(entities, Revocation.Type.API_SESSION, apiSessionId.value())
                .ifPresent(found::add);
        for (String token : tokenIds) {
            Revocations.find(entities, Revocation.Type.JTI, token).ifPresent(found::add);
        }
        found.addAll(Revocations.ofLogins(entities, identityId, credentials));
        Revocation latest = null;
        for (Revocation each : found) {
            if (!EarlierRevocations.spares(each, apiSessionId.value())
                    && (latest == null || time(each).isAfter(time(latest)))) {
                latest = each;
            }
        }
        return Optional.ofNullable(latest);
    }

    private static Instant time(Revocation revocation) {
        return Objects.requireNonNullElse(revocation.issuedBefore(), Instant.MAX);
    }

    @Override
    public List<EntityId> endedBy() {
        List<String> ids = new ArrayList<>(credentials);
        ids.addAll(tokenIds);
        ids.add(apiSessionId.value());
        ids.add(identityId.value());
        List<EntityId> revocations = new ArrayList<>(ids.size());
        for (String id : ids) {
            if (EntityId.isPossible(id)) {
                revocations.add(new RevocationId(id));
            }
        }
        return revocations;
    }
}
