package io.zitipekko.gateway;

import io.zitipekko.actors.controller.session.AuthenticatedSession;
import io.zitipekko.actors.controller.session.token.TokenSessions;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.token.InvalidTokenException;
import io.zitipekko.transport.http.BadMessageException;
import io.zitipekko.transport.identity.trust.PresentedCertificates;
import java.util.Optional;

/** The API session that a device has proved for one connection to one app. Thread-safe. */
final class DevicePass {
    private final String app;
    private final TokenSessions sessions;
    private volatile AuthenticatedSession latest;

    private DevicePass(String app, TokenSessions sessions, AuthenticatedSession proved) {
        this.app = app;
        this.sessions = sessions;
        this.latest = proved;
    }

    /** @throws BadMessageException unless the token is bound to these certificates. Routers see tokens, so one alone is too little */
    static DevicePass of(String app, String token, PresentedCertificates presented, TokenSessions sessions)
            throws BadMessageException {
        try {
            AuthenticatedSession session = sessions.resolve(token, presented);
            if (!session.provesCertificate()) {
                throw refusal("its token is not bound to a certificate");
            }
            if (!session.authQueries().isEmpty()) {
                throw refusal("it lacks a second factor");
            }
            return new DevicePass(app, sessions, session);
        } catch (InvalidTokenException e) {
            throw refusal(String.valueOf(e.getMessage()));
        }
    }

    private static BadMessageException refusal(String reason) {
        return new BadMessageException("403 Forbidden", "this device's login is refused: " + reason);
    }

    boolean isFor(String name) {
        return app.equals(name);
    }

    IdentityId device() {
        return latest.identity().id();
    }

    ApiSessionId session() {
        return latest.session().id();
    }

    /** Empty once the session has ended. A connection may outlast its token, so regular calls keep that valid. */
    Optional<AuthenticatedSession> current() {
        Optional<AuthenticatedSession> now = sessions.keptAlive(latest)
                .filter(session -> session.authQueries().isEmpty());
        now.ifPresent(session -> latest = session);
        return now;
    }
}
