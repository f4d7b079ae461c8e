package io.zitipekko.actors.model.entity;

import io.soabase.recordbuilder.core.RecordBuilder;
import io.zitipekko.actors.model.id.EnrollmentId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.PersonId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Links an identity to its {@link Person}.
 *
 * @param id the identity's id
 * @param lastLogin the last login at the provider; null for a local person's device
 * @param suspendedAt the {@code disabledAt} that the identity got when its person was blocked. If the identity has another,
 *     it was disabled by itself, and stays so when the person is let in again. Only {@code Devices} sets this
 * @param invitation the only enrollment that can give a key to a device of a provider's person; null if there never was one
 * @param warnedOf the latest end of its login of which an event has warned; null if none has
 * @param loggedOutAt since when it must log in at the provider again; null unless it was logged out
 */
@RecordBuilder
public record Device(
        IdentityId id,
        Meta meta,
        PersonId personId,
        @Nullable Instant lastLogin,
        @Nullable Instant suspendedAt,
        @Nullable EnrollmentId invitation,
        @Nullable Instant warnedOf,
        @Nullable Instant loggedOutAt)
        implements Entity, DeviceBuilder.With {
    public Device(
            IdentityId id, Meta meta, PersonId personId, @Nullable Instant lastLogin, @Nullable Instant suspendedAt) {
        this(id, meta, personId, lastLogin, suspendedAt, null, null);
    }

    public Device(
            IdentityId id,
            Meta meta,
            PersonId personId,
            @Nullable Instant lastLogin,
            @Nullable Instant suspendedAt,
            @Nullable EnrollmentId invitation,
            @Nullable Instant warnedOf) {
        this(id, meta, personId, lastLogin, suspendedAt, invitation, warnedOf, null);
    }

    /** The same device after a login at its person's provider. */
    public Device loggedIn(Instant at) {
        return withLastLogin(at).withLoggedOutAt(null);
    }
}
