package io.zitipekko.actors.model.entity;

import io.soabase.recordbuilder.core.RecordBuilder;
import io.zitipekko.actors.model.id.EnrollmentKeyId;
import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One token with which several machines enroll, each as a new identity. Deleting the key revokes the token; the identities
 * stay.
 *
 * @param name unique; the name of each identity begins with it
 * @param roleAttributes the attributes of each new identity
 * @param uses how many identities it has created, including deleted ones
 * @param secretHash SHA-256 of the random secret in the token, in hex
 * @param ephemeralTimeout how long an identity may stay away before it is deleted, e.g. {@code 1h}; null keeps them
 */
@RecordBuilder
public record EnrollmentKey(
        EnrollmentKeyId id,
        Meta meta,
        String name,
        Set<String> roleAttributes,
        int maxUses,
        int uses,
        Instant expiresAt,
        String secretHash,
        @Nullable String ephemeralTimeout)
        implements Entity, EnrollmentKeyBuilder.With {
    public EnrollmentKey {
        roleAttributes = Immutable.attributes(roleAttributes);
    }
}
