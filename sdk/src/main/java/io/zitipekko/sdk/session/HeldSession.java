package io.zitipekko.sdk.session;

import io.zitipekko.sdk.auth.ApiSession;
import io.zitipekko.sdk.login.LoggedIn;
import org.jspecify.annotations.Nullable;

/** An API session, with the login that can renew and end it. */
record HeldSession(LoggedIn login, ApiSession session) {
    /** Whether it has a refresh token, which a controller accepts once. */
    boolean hasTokens() {
        return login.renewal().isPresent();
    }

    boolean isSameSession(@Nullable HeldSession other) {
        return other != null && session.id().equals(other.session().id());
    }
}
