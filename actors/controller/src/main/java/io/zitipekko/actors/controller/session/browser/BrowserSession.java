package io.zitipekko.actors.controller.session.browser;

import io.zitipekko.actors.model.Entities;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.policy.TokenAccess;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.people.LoginPeriods;
import io.zitipekko.actors.model.type.people.ProviderPolicies;
import io.zitipekko.actors.model.type.web.KeyReplacements;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * One browser's login. Its cookies at the portal and at each app all name it.
 *
 * @param since revocations from before this time do not end it
 * @param loginAt of the person at their provider
 * @param expiresAt fixed at the login, so that a longer login period brings no session back
 */
public record BrowserSession(ApiSessionId id, IdentityId device, Instant since, Instant loginAt, Instant expiresAt) {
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

    /** Once it does not, no enabling of the person or the device brings it back. */
    public boolean stands(Entities entities, Instant now) {
        return now.isBefore(expiresAt)
                // The thief of a controller may have had an earlier one signed by another controller.
                && since.isAfter(KeyReplacements.last(entities, KeyReplacements.Keys.ASSERTION_KEYS))
                && LoginPeriods.end(entities, device, loginAt)
                        .filter(now::isBefore)
                        .isPresent()
                && LoginPeriods.provider(entities, device)
                        .flatMap(provider -> ProviderPolicies.unmetInBrowser(entities, provider))
                        .isEmpty()
                && entities.get(Identities.TYPE, device)
                        .filter(identity -> !identity.disabled(now))
                        .isPresent()
                && new TokenAccess(List.of(), id, device, List.of(), since).stands(entities);
    }
}
