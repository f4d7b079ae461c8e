package io.zitipekko.actors.model.entity;

import io.zitipekko.actors.model.id.CaId;
import io.zitipekko.actors.model.id.EnrollmentId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A one-time right to enroll an identity or a router (protocol/06 section 6.10).
 *
 * @param method {@code ott}, {@code updb}, {@code erott} …
 * @param token the secret; unique
 * @param jwt the signed text for the client; contains the token
 * @param identityId the identity to enroll; null for routers
 * @param routerId the router to enroll; null for identities
 * @param username only for {@code updb}
 * @param caId only for {@code ottca}: the client must show a certificate of this authority
 */
public record Enrollment(
        EnrollmentId id,
        Meta meta,
        String method,
        String token,
        Instant expiresAt,
        String jwt,
        @Nullable IdentityId identityId,
        @Nullable RouterId routerId,
        @Nullable String username,
        @Nullable CaId caId)
        implements Entity {
    /** The same enrollment with a newly signed JWT. */
    public Enrollment withJwt(String signed, Instant now) {
        return new Enrollment(
                id, meta.touched(now), method, token, expiresAt, signed, identityId, routerId, username, caId);
    }

    @Override
    public String toString() {
        return "Enrollment[" + id + ", " + method + ", token ***]";
    }
}
