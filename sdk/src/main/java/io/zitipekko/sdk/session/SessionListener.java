package io.zitipekko.sdk.session;

import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.auth.ApiSession;

/** Receives changes of the API session before a caller of {@link SessionKeeper#session} gets it. */
@Internal
public interface SessionListener {
    /** A log-in has opened a new API session. Older sessions must not be used for new connections. */
    void onNewSession(ApiSession session);

    /** The same API session has a new token. */
    void onNewToken(ApiSession session);

    /** Whether a replaced API session still has open connections. */
    default boolean isUsed(ApiSession replaced) {
        return false;
    }
}
