package io.zitipekko.actors.model.entity;

import io.soabase.recordbuilder.core.RecordBuilder;
import io.zitipekko.actors.model.entity.Entity.Meta;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.GrantId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.PersonId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.id.ServicePolicyId;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Lets a person or an identity dial one service, from its creation until {@code expiresAt}. The writer keeps a Dial policy
 * with the same id for it.
 *
 * @param personId null if the grant is for an identity
 * @param identityId null if it is for a person
 * @param reason any text, so whoever shows it must escape it
 * @param grantedById the administrator's identity, or the approver
 * @param grantedBy their name at that time
 * @param requestId the access request that was approved; null if there was none
 */
@RecordBuilder
public record Grant(
        GrantId id,
        Meta meta,
        @Nullable PersonId personId,
        @Nullable IdentityId identityId,
        ServiceId serviceId,
        Instant expiresAt,
        String reason,
        String grantedById,
        String grantedBy,
        @Nullable String requestId)
        implements Entity, GrantBuilder.With {

    /** The person or the identity. */
    public EntityId holder() {
        return personId != null ? personId : Objects.requireNonNull(identityId, "identityId");
    }

    public ServicePolicyId policyId() {
        return new ServicePolicyId(id.value());
    }
}
