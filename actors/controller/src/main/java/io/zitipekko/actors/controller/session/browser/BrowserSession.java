package io.zitipekko.actors.controller.session.browser;

import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.policy.verdict.BrowserOrigin;
import java.time.Duration;
import java.time.Instant;

/**
 * One browser's login. Its cookies at the portal and at each app all name it.
 *
 * @param since revocations from before this time do not end it
 * @param loginAt of the person at their provider
 * @param expiresAt fixed at the login, so that a longer login period brings no session back
 * @param totp whether the person has given a TOTP code
 */
public record BrowserSession(
        ApiSessionId id, IdentityId device, Instant since, Instant loginAt, Instant expiresAt, boolean totp) {
    public static final Duration LIFETIME = Duration.ofHours(12);

    /** How far another controller's clock may be ahead. */
    private static final Duration SKEW = Duration.ofMinutes(1);

    /**
     * Whether a login could have made it. Controllers sign each other's sessions again, so a stolen one could otherwise make one
     * that outlasts its removal and every revocation.
     */
    boolean isPlausible(Instant now) {
        Instant latest = now.plus(SKEW);
        return !since.isAfter(latest) && !loginAt.isAfter(latest) && !expiresAt.isAfter(loginAt.plus(LIFETIME));
    }

    public BrowserOrigin origin() {
        return new BrowserOrigin(id, device, since, loginAt, expiresAt, totp);
    }
}
