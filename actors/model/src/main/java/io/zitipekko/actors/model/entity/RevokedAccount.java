package io.zitipekko.actors.model.entity;

import io.zitipekko.actors.model.id.PersonId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The revocation of an account at an SSO provider. It is stored only while the account has no {@link Person}.
 *
 * @param id that of the revoked person, like the metadata, the name and the address
 */
public record RevokedAccount(
        PersonId id, Meta meta, String name, @Nullable String email, String issuer, String subject, Instant revokedAt)
        implements Entity {}
