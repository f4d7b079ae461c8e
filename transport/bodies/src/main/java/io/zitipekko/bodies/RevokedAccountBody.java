package io.zitipekko.bodies;

import io.zitipekko.bodies.schema.Doc;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A revoked account at an SSO provider. */
public record RevokedAccountBody(
        @Doc("That of the person. people/restore takes it.") String id,
        String name,
        @Nullable String email,
        String issuer,
        String subject,
        Instant revokedAt,
        @Doc("Whether the person was deleted.") boolean isDeleted) {}
