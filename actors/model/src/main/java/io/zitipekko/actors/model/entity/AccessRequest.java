package io.zitipekko.actors.model.entity;

import io.soabase.recordbuilder.core.RecordBuilder;
import io.zitipekko.actors.model.entity.Entity.Meta;
import io.zitipekko.actors.model.id.AccessRequestId;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.id.ServiceId;
import java.time.Instant;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Asks for a {@link Grant}. It changes once, when it stops being pending; {@code meta.updatedAt} is that time.
 *
 * @param identityId the identity that asked; null for a person in the portal
 * @param personId its person; null if it is no device
 * @param forPerson whether the grant is for the person. False if a policy lets only this identity ask
 * @param durationSeconds of the grant, which starts with the approval
 * @param reason any text, so whoever shows it must escape it
 * @param expiresAt from then on, nobody can decide it
 * @param decision null while it is pending, and if it has expired
 */
@RecordBuilder
public record AccessRequest(
        AccessRequestId id,
        Meta meta,
        @Nullable IdentityId identityId,
        @Nullable PersonId personId,
        boolean forPerson,
        ServiceId serviceId,
        long durationSeconds,
        String reason,
        Instant expiresAt,
        Status status,
        @Nullable Decision decision)
        implements Entity, AccessRequestBuilder.With {

    public enum Status {
        PENDING,
        APPROVED,
        DENIED,
        /** Denied by its own requester. */
        WITHDRAWN,
        EXPIRED;

        /** For messages, events and the REST API. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * Who decided, with their names at that time. A missing name is empty.
     *
     * @param personId null for an identity that is no device
     * @param identityId null for a person in a browser
     * @param comment any text, so whoever shows it must escape it
     */
    public record Decision(
            @Nullable PersonId personId,
            String personName,
            @Nullable IdentityId identityId,
            String identityName,
            String comment) {

        public String deciderName() {
            return personName.isEmpty() ? identityName : personName;
        }
    }

    /** The person, or else the identity. */
    public EntityId requester() {
        return personId != null ? personId : Objects.requireNonNull(identityId);
    }

    /** Who would get the grant. */
    public EntityId holder() {
        return Objects.requireNonNull(forPerson ? personId : identityId);
    }

    /** Does not wait until a leader has stored the expiry. */
    public Status status(Instant now) {
        return status == Status.PENDING && !now.isBefore(expiresAt) ? Status.EXPIRED : status;
    }
}
