package io.zitipekko.actors.model.policy.verdict;

import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.IdentityId;
import java.time.Instant;

/**
 * One browser's login to web apps.
 *
 * @param since when the browser's session began
 * @param loginAt of the person at their provider
 * @param expiresAt fixed at the login, so that a longer login period brings no session back
 * @param totp whether the person has given a TOTP code
 */
public record BrowserOrigin(
        ApiSessionId id, IdentityId device, Instant since, Instant loginAt, Instant expiresAt, boolean totp)
        implements Origin {}
