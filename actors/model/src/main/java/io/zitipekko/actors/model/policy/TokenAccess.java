package io.zitipekko.actors.model.policy;

import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.entity.Revocation;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RevocationId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Revocations;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The right of an access token. It ends when any part of it is revoked. Callers must ask at each use, as with
 * {@link ApiSessionValidity}, and must also check whether the identity is enabled.
 *
 * @param tokenIds ids of the access token and, if there is one, of the service session's token
 * @param credentials ids of the authenticator of the log-in and of the third party's authority and external
 *     signers behind it
 * @param since the time of the log-in in whole seconds, or a later time that is not later than the token's first use. Not
 *     the time at which a token was refreshed: a controller that does not know a revocation yet may refresh it
 */
public record TokenAccess(
        List<String> tokenIds,
        ApiSessionId apiSessionId,
        IdentityId identityId,
        List<String> credentials,
        Instant since)
        implements SessionAccess {
    public TokenAccess {
        tokenIds = List.copyOf(tokenIds);
        credentials = List.copyOf(credentials);
    }

    /** True while no part of the right is revoked. */
    public boolean stands(Entities entities) {
        return revokedUntil(entities).getEpochSecond() < since.getEpochSecond();
    }

    /**
     * The newest time at which a part of the right was revoked. Rights that began in a later second stand. The result
     * is {@link Instant#MIN} if nothing was revoked, and {@link Instant#MAX} if a part was revoked for good.
     */
    public Instant revokedUntil(Entities entities) {
        Instant latest = later(
                revoked(entities, Revocation.Type.API_SESSION, apiSessionId.value()),
                revoked(entities, Revocation.Type.IDENTITY, identityId.value()));
        for (String token : tokenIds) {
            latest = later(latest, revoked(entities, Revocation.Type.JTI, token));
        }
        for (String credential : credentials) {
            latest = later(latest, revoked(entities, Revocation.Type.CREDENTIAL, credential));
        }
        // The identity's authentication policy became stricter, and the identity has no revocation yet.
        Optional<Revocation> pending = entities.get(Identities.TYPE, identityId)
                .flatMap(identity -> Revocations.pending(entities, identity.authPolicyId()));
        return later(latest, until(pending));
    }

    private Instant revoked(Entities entities, Revocation.Type type, String id) {
        return EntityId.isPossible(id)
                ? until(entities.get(Revocations.TYPE, new RevocationId(id))
                        .filter(revocation -> revocation.type() == type))
                : Instant.MIN;
    }

    private Instant until(Optional<Revocation> revocation) {
        if (revocation.isEmpty()) {
            return Instant.MIN;
        }
        Instant issuedBefore = revocation.get().issuedBefore();
        if (issuedBefore == null) {
            return Instant.MAX;
        }
        return EarlierRevocations.precedes(revocation.get().id().value(), issuedBefore, apiSessionId)
                ? Instant.MIN
                : issuedBefore;
    }

    private static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }

    @Override
    public Optional<String> lost(ModelView view) {
        return stands(view) ? Optional.empty() : Optional.of("access token is revoked");
    }

    /** Checks only the policies. The routers check the posture, because only they know it. */
    @Override
    public boolean admits(ModelView view, IdentityId identity, ServiceId service, PolicyType type, Instant now) {
        return view.policies().allows(identity, service, type);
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
