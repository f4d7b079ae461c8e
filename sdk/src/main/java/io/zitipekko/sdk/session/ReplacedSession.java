package io.zitipekko.sdk.session;

import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.auth.ApiAnswers;
import io.zitipekko.sdk.auth.ApiSession;
import io.zitipekko.sdk.login.LoggedIn;
import io.zitipekko.sdk.login.Login;
import io.zitipekko.transport.retry.Backoff;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.thread.Timers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps an old API session alive after a log-in with a renewed certificate has replaced it. Renews its access token
 * while the session has open connections, because routers close them when its last token expires. Thread-safe; nothing
 * blocks.
 */
final class ReplacedSession {
    private static final Logger LOG = LoggerFactory.getLogger(ReplacedSession.class);
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);

    private final Timers timers;
    private final ControllerClient client;
    private final SessionListener listener;
    private final Backoff backoff;
    private volatile LoggedIn login;
    private volatile ApiSession session;
    private volatile boolean ended;

    /**
     * @param client uses the certificate that opened the session
     * @param backoff pauses between attempts while no controller can renew the session
     */
    ReplacedSession(
            Timers timers, ControllerClient client, SessionListener listener, Backoff backoff, HeldSession held) {
        this.timers = timers;
        this.client = client;
        this.listener = listener;
        this.backoff = backoff;
        this.login = held.login();
        this.session = held.session();
    }

    /**
     * Starts to keep the session. Its token may be old, and this machine's clock may be wrong, so it is renewed at once
     * and then after half of each token's life.
     *
     * @param underWay a call that may be using the refresh token, which works only once
     */
    void keepAfter(CompletionStage<HeldSession> underWay) {
        underWay.whenComplete((next, failure) -> {
            if (failure == null && next.session().id().equals(session.id())) {
                login = next.login();
                session = next.session();
            }
            renewAfter(FIRST_PAUSE);
        });
    }

    private void renewAfter(Duration pause) {
        timers.once(pause, this::renew);
    }

    boolean hasEnded() {
        return ended;
    }

    /** Ends the session at the controllers. Completes even when no controller answers. */
    CompletionStage<Void> end() {
        if (ended) {
            return CompletableFuture.completedStage(null);
        }
        ended = true;
        return Logout.of(client, login);
    }

    private void renew() {
        if (ended) {
            return;
        }
        if (!listener.isUsed(session)) {
            end();
            return;
        }
        LoggedIn.Renewal renewal = login.renewal().orElseThrow();
        client.atOne(site -> Login.renewed(site, renewal)).whenComplete((next, failure) -> {
            if (failure == null) {
                login = next;
                session = next.renew(session);
                listener.onNewToken(session);
                backoff.reset();
                renewAfter(session.lifetime().dividedBy(2));
            } else if (ApiAnswers.isRefusal(failure)) {
                LOG.debug(
                        "API session {} will expire with its certificate: {}",
                        session.id(),
                        Cause.text(ZitiException.unwrapped(failure)));
                ended = true;
            } else {
                renewAfter(backoff.next());
            }
        });
    }
}
