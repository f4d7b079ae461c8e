package io.zitipekko.actors.model.entity;

import io.soabase.recordbuilder.core.RecordBuilder;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RevocationId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Ends access tokens and refresh tokens early (protocol/05 section 6.6).
 *
 * @param id the id of the revoked token, API session, identity or credential
 * @param type the kind of this id
 * @param expiresAt all affected tokens have expired by this time; null until a controller has set it
 * @param issuedBefore tokens that were issued in a later second stay valid; null: all tokens are revoked
 * @param identityId the owner of the tokens; null if unknown
 * @param spared the login that has changed a password, and so goes on; null in all other revocations
 */
@RecordBuilder
public record Revocation(
        RevocationId id,
        Meta meta,
        Type type,
        @Nullable Instant expiresAt,
        @Nullable Instant issuedBefore,
        @Nullable IdentityId identityId,
        @Nullable ApiSessionId spared)
        implements Entity, RevocationBuilder.With {
    public Revocation(
            RevocationId id,
            Meta meta,
            Type type,
            @Nullable Instant expiresAt,
            @Nullable Instant issuedBefore,
            @Nullable IdentityId identityId) {
        this(id, meta, type, expiresAt, issuedBefore, identityId, null);
    }

    /** A revocation for an unknown identity. */
    public Revocation(
            RevocationId id, Meta meta, Type type, @Nullable Instant expiresAt, @Nullable Instant issuedBefore) {
        this(id, meta, type, expiresAt, issuedBefore, null);
    }

    /** The kind of id that a revocation has. */
    public enum Type {
        JTI,
        API_SESSION,
        IDENTITY,
        /**
         * An authenticator, a third party's authority or an external signer. Revokes all tokens of log-ins with it.
         * OpenZiti has no such type.
         */
        CREDENTIAL
    }

    /**
     * This revocation, extended so that it ends all tokens that an earlier one with the same id and type ends. A new
     * revocation must never make a revoked token valid again.
     */
    public Revocation including(Revocation earlier) {
        return with().expiresAt(later(expiresAt, earlier.expiresAt))
                .issuedBefore(
                        type == Type.JTI ? later(issuedBefore, earlier.issuedBefore) : earlier.followedAt(issuedBefore))
                .identityId(identityId == null ? earlier.identityId : identityId)
                .build();
    }

    /**
     * The time for a revocation that replaces this one. It is always later than this one's, also if the clock was set back
     * meanwhile. So it ends the logins that this one has spared.
     */
    public @Nullable Instant followedAt(@Nullable Instant at) {
        return later(at, issuedBefore == null ? null : issuedBefore.plusNanos(1));
    }

    /** Null is later than each time. */
    private static @Nullable Instant later(@Nullable Instant one, @Nullable Instant other) {
        return one == null || other == null ? null : one.isAfter(other) ? one : other;
    }

    /** Whether this revocation ends a token with this time of issue. Tokens contain this time in whole seconds. */
    public boolean ends(Instant issuedAt) {
        return issuedBefore == null || issuedAt.getEpochSecond() <= issuedBefore.getEpochSecond();
    }
}
