package io.zitipekko.actors.model.policy;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.ServiceId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The session that opened a circuit or a terminator. They end with it. Callers must also check whether the identity is
 * enabled.
 */
public sealed interface SessionAccess permits StoredAccess, TokenAccess {
    ApiSessionId apiSessionId();

    /** The reason why the session is over; empty if it is valid. */
    Optional<String> lost(ModelView view);

    /** Whether a policy allows the session this use of a service, as far as controllers can check it. */
    boolean admits(ModelView view, IdentityId identity, ServiceId service, PolicyType type, Instant now);

    /** The ids that {@link LostAccess} contains when the session ends. */
    List<EntityId> endedBy();
}
