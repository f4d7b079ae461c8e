package io.zitipekko.actors.model.entity;

import io.soabase.recordbuilder.core.RecordBuilder;
import io.zitipekko.actors.model.entity.Entity.Meta;
import io.zitipekko.actors.model.id.RequestPolicyId;
import java.util.List;

/**
 * Says who may ask for some services, who approves, and for how long at most. It gives no access by itself. In each list,
 * one matching role is enough.
 *
 * @param name unique
 * @param approverRoles administrators may always decide
 */
@RecordBuilder
public record RequestPolicy(
        RequestPolicyId id,
        Meta meta,
        String name,
        List<String> serviceRoles,
        List<String> requesterRoles,
        List<String> approverRoles,
        long maxDurationSeconds)
        implements Entity, RequestPolicyBuilder.With {

    public RequestPolicy {
        serviceRoles = Immutable.roles(serviceRoles);
        requesterRoles = Immutable.roles(requesterRoles);
        approverRoles = Immutable.roles(approverRoles);
    }
}
