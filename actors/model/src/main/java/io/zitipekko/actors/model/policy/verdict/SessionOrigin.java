package io.zitipekko.actors.model.policy.verdict;

import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.policy.LostAccess;
import java.util.List;

/** An API session. Circuits and terminators keep the one that has opened them. */
public sealed interface SessionOrigin extends Origin permits StoredOrigin, TokenOrigin {
    ApiSessionId apiSessionId();

    /** The ids that {@link LostAccess} contains when the session ends. */
    List<EntityId> endedBy();
}
