package io.zitipekko.actors.model.policy;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.ApiSession;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.type.ApiSessions;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.Mfas;
import io.zitipekko.actors.model.type.registry.Orphans;

/**
 * Checks whether an API session is still valid. Callers ask at each use. So a session loses its rights at once with the
 * commit that removes their basis, even if the session itself is deleted later.
 */
public final class ApiSessionValidity {
    private ApiSessionValidity() {}

    /** True while the session and its identity exist and the credential that opened it may still log in. */
    public static boolean stands(ModelView view, ApiSessionId id) {
        return view.get(ApiSessions.TYPE, id)
                .filter(session -> stands(view, session))
                .isPresent();
    }

    /** The same check for a session that exists. */
    public static boolean stands(ModelView view, ApiSession session) {
        return Orphans.stands(view, ApiSessions.TYPE, session) && ApiSessions.admitted(view, session);
    }

    /**
     * Whether a session may have circuits and terminators. It must be valid, and the user must have given a one-time
     * password if one is required. Required tokens of an external signer are not checked here, because only requests
     * have them. The request for the service session already had one.
     */
    public static boolean carries(ModelView view, ApiSession session) {
        return stands(view, session) && factorsGiven(view, session);
    }

    /** Whether the user of the session has given a one-time password or needs none. */
    public static boolean factorsGiven(ModelView view, ApiSession session) {
        return session.totpAt() != null
                || view.get(Identities.TYPE, session.identityId())
                        .filter(identity -> !Mfas.demanded(view, identity))
                        .isPresent();
    }

    /** The same check for a session that may not exist. */
    public static boolean carries(ModelView view, ApiSessionId id) {
        return view.get(ApiSessions.TYPE, id)
                .filter(session -> carries(view, session))
                .isPresent();
    }
}
