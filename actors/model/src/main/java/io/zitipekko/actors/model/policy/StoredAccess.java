package io.zitipekko.actors.model.policy;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.PolicyType;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.ServiceId;
import io.zitipekko.actors.model.id.SessionId;
import io.zitipekko.actors.model.type.Sessions;
import io.zitipekko.actors.model.type.registry.Orphans;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The right of a stored API session with its service session. */
public record StoredAccess(ApiSessionId apiSessionId, SessionId session) implements SessionAccess {
    @Override
    public Optional<String> lost(ModelView view) {
        if (!ApiSessionValidity.carries(view, apiSessionId)) {
            return Optional.of("API session is no longer valid");
        }
        return Orphans.standing(view, Sessions.TYPE, session).isPresent()
                ? Optional.empty()
                : Optional.of("session was deleted");
    }

    @Override
    public boolean admits(ModelView view, IdentityId identity, ServiceId service, PolicyType type, Instant now) {
        return PostureAccess.granted(view, apiSessionId, identity, service, type, now);
    }

    @Override
    public List<EntityId> endedBy() {
        return List.of(apiSessionId, session);
    }
}
