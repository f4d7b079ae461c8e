package io.zitipekko.actors.controller.session;

import io.zitipekko.actors.model.entity.ApiSession;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Service;
import io.zitipekko.actors.model.id.SessionId;
import io.zitipekko.actors.model.policy.verdict.SessionOrigin;
import org.jspecify.annotations.Nullable;

/**
 * The answer to a router that wants to open a circuit or keep a terminator for a session (protocol/03 section 8.2, rows
 * 2 to 4).
 */
public sealed interface DialDecision {
    /** The identity and the service, as far as they are known. */
    Parties parties();

    /**
     * The use is permitted. Session and identity come from the tokens, never from the router's claims.
     *
     * @param sessionId id of the service session; null for a dial or bind without one
     * @param right the right that must last as long as the circuit or terminator
     */
    record Allowed(
            ApiSession apiSession,
            Identity identity,
            Service service,
            @Nullable SessionId sessionId,
            SessionOrigin right)
            implements DialDecision {

        @Override
        public Parties parties() {
            return Parties.of(identity.id(), service.id().value());
        }
    }

    /**
     * The use is refused. The router gets {@code text} together with the code and the hint.
     *
     * @param early whether another controller may have made the session a moment ago, so that a later decision can
     *     differ
     */
    record Denied(Refusal refusal, String text, boolean early, Parties parties) implements DialDecision {}

    /** OpenZiti's error codes (header 1014) and retry hints (header 18). */
    enum Refusal {
        INVALID_API_SESSION(2, 2),
        INVALID_SESSION(3, 2),
        WRONG_SESSION_TYPE(4, 2),
        INVALID_EDGE_ROUTER_FOR_SESSION(5, 2),
        INVALID_SERVICE(6, 3),
        ACCESS_DENIED(14, 0);

        private final int code;
        private final int retryHint;

        Refusal(int code, int retryHint) {
            this.code = code;
            this.retryHint = retryHint;
        }

        public int code() {
            return code;
        }

        public int retryHint() {
            return retryHint;
        }
    }
}
