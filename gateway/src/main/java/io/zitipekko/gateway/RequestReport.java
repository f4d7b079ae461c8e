package io.zitipekko.gateway;

import io.zitipekko.actors.controller.event.access.WebRequest;
import io.zitipekko.actors.controller.event.access.WebRequest.Cause;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.policy.WebAccess;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.people.Devices;
import io.zitipekko.actors.model.type.web.WebSecrets;
import io.zitipekko.actors.tunneler.proxy.Handshake;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.transport.http.HttpHead;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.text.Explanation;
import io.zitipekko.transport.tls.stage.TlsException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Follows one request, and publishes how it has ended. Nothing else reports a request. Only the stage's thread uses it. */
final class RequestReport {
    private static final int MAX_METHOD_LENGTH = 32;
    private static final int MAX_PATH_LENGTH = 1_000;

    /** Ends a connection on which neither side has sent anything for too long. */
    static final class IdleException extends IOException {
        private static final long serialVersionUID = 1L;

        IdleException(Duration timeout) {
            super("nothing was sent for " + timeout.toSeconds() + " s");
        }
    }

    private final BrowserConnection.Shared shared;
    private final Entrance entrance;
    private final String from;
    private final Instant began;
    private final long beganNanos = System.nanoTime();
    private HttpHead.@Nullable RequestLine line;
    private @Nullable IdentityId device;
    private @Nullable Answer answer;
    private @Nullable Cause known;

    RequestReport(BrowserConnection.Shared shared, Entrance entrance, String from) {
        this.shared = shared;
        this.entrance = entrance;
        this.from = from;
        this.began = shared.clock().instant();
    }

    void read(HttpHead.RequestLine read) {
        line = read;
    }

    void by(IdentityId caller) {
        device = caller;
    }

    /** For a cause that the status of the gateway's answer does not tell. */
    void blame(Cause cause) {
        known = cause;
    }

    /** The gateway answers in the app's place. */
    Answer answered(Answer own) {
        answer = own;
        return own;
    }

    void publish(Handshake.Outcome outcome) {
        if (line == null && answer == null) {
            return;
        }
        if (outcome.clientEnded()
                && known == null
                && answer != null
                && answer.status().startsWith("502")) {
            // The app has given up because the browser had left, so nobody reads this answer.
            answer = null;
            publish(new Handshake.Outcome(0, outcome.requestBytes(), 0, false, true, null));
            return;
        }
        ModelView view = shared.model().view();
        Site site = entrance.sites().named(entrance.name()).orElse(null);
        int status = answer == null ? outcome.status() : Integer.parseInt(answer.status(), 0, 3, 10);
        Cause cause = site == null ? null : cause(site, status, outcome);
        // A router also closes the circuit of somebody whose access has just ended, and the app is not to blame for
        // that.
        boolean counts = cause != null && site != null && device != null && WebAccess.admits(view, site.app(), device);
        shared.events()
                .publish(new WebRequest(
                        began,
                        Duration.ofNanos(System.nanoTime() - beganNanos),
                        entrance.name(),
                        site == null ? null : site.app().service(),
                        device == null ? null : caller(view, device),
                        from,
                        line == null ? "" : clipped(line.method(), MAX_METHOD_LENGTH),
                        line == null ? "" : path(line.target()),
                        status,
                        outcome.requestBytes(),
                        outcome.responseBytes(),
                        answer == null && status > 0,
                        counts ? cause : null,
                        PlainText.of(reason(outcome))));
    }

    private @Nullable Cause cause(Site site, int status, Handshake.Outcome outcome) {
        Throwable failure = outcome.failure();
        if (known != null) {
            boolean ofTls = failure != null && ZitiException.unwrapped(failure) instanceof TlsException;
            return ofTls && site.tls().isPresent() ? Cause.TLS : known;
        }
        if (answer == null) {
            return status == 0 && failure instanceof IdleException ? Cause.RESPONSE : null;
        }
        return switch (status) {
            case 429, 503 ->
                site.assertions().isEmpty()
                                || WebSecrets.lack(site.app(), site.forwarding().secrets())
                                        .isPresent()
                        ? Cause.KEY
                        : Cause.LIMIT;
            case 502 -> Cause.RESPONSE;
            default -> null;
        };
    }

    private String reason(Handshake.Outcome outcome) {
        Throwable failure = outcome.failure();
        if (answer != null) {
            return answer.reason();
        }
        return failure != null ? Explanation.of(failure) : outcome.whole() ? "" : "the connection ended early";
    }

    private static WebRequest.Caller caller(ModelView view, IdentityId device) {
        return new WebRequest.Caller(
                device,
                view.get(Identities.TYPE, device).map(Identity::name).orElse(""),
                Devices.owner(view, device).orElse(null));
    }

    /** A query may hold a secret, and so may a target that is no path. */
    private static String path(String target) {
        int end = 0;
        while (end < target.length() && target.charAt(end) != '?' && target.charAt(end) != '#') {
            end++;
        }
        return target.startsWith("/") ? clipped(target.substring(0, end), MAX_PATH_LENGTH) : "";
    }

    private static String clipped(String text, int longest) {
        return text.length() > longest ? text.substring(0, longest) + "…" : text;
    }
}
