package io.zitipekko.api.fabric.ws;

import io.zitipekko.actors.controller.login.AuthQuery;
import io.zitipekko.actors.controller.session.AuthenticatedSession;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.api.http.caller.Caller;
import io.zitipekko.api.management.entity.ManagementContext;
import java.util.Optional;

/** The session behind a management channel. The channel may live no longer than the session does. */
final class OperatorSession {
    private final ManagementContext context;
    private final Caller caller;

    OperatorSession(ManagementContext context, Caller caller) {
        this.context = context;
        this.caller = caller;
    }

    /**
     * Whether the caller is still an administrator with a session that lacks no factor. Counts as a use of a stored session. An access token also ends
     * when it expires: the client opens another channel with its next one.
     */
    boolean stands() {
        ModelView view = context.model().view();

        Optional<AuthenticatedSession> session;
        if (caller.byToken().isPresent()) {
            session = context.tokenSessions().confirm(caller.byToken().get());
        } else {
            context.apiSessions().touch(caller.apiSessionId());
            session = context.apiSessions().find(caller.apiSessionId());
        }
        // Tokens of external signers came with the request that opened the channel.
        return session.filter(found -> found.authQueries().stream().allMatch(AuthQuery.ExternalToken.class::isInstance))
                .flatMap(found -> view.get(Identities.TYPE, found.identity().id()))
                .filter(Identity::admin)
                .isPresent();
    }
}
