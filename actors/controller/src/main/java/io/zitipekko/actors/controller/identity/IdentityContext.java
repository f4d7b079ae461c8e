package io.zitipekko.actors.controller.identity;

import io.zitipekko.actors.controller.event.EventBus;
import io.zitipekko.actors.controller.login.password.PasswordHashing;
import io.zitipekko.actors.model.Model;
import io.zitipekko.actors.model.entity.ApiSession;
import io.zitipekko.transport.refusal.RefusalLimiter;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/**
 * What the actors of this package work with.
 *
 * @param timeout time without activity after which a legacy API session expires
 * @param longestToken longest lifetime of access tokens and refresh tokens
 * @param postureBytes limit on the posture data in all snapshots together
 */
record IdentityContext(
        Model model,
        IdentitySnapshots snapshots,
        PasswordHashing passwords,
        Duration timeout,
        Duration longestToken,
        long postureBytes,
        EventBus events,
        InstantSource clock,
        RefusalLimiter warnings) {
    /** How often a controller reports the use of sessions to the leader. */
    Duration reportInterval() {
        return Duration.ofMillis(Math.min(30_000, timeout.toMillis() / 10));
    }

    /** Uses of a session that are closer together count as one, so that a busy client causes few messages. */
    Duration usePrecision() {
        return Duration.ofMillis(Math.min(1_000, timeout.toMillis() / 100));
    }

    /**
     * The time at which a legacy API session expires unless it is used. Allows for uses that are reported late.
     *
     * @param countedFrom no session counts as unused for longer than since this time
     */
    Instant expiry(ApiSession session, Instant countedFrom) {
        Instant used = snapshots.lastUsed(session);
        return (used.isAfter(countedFrom) ? used : countedFrom)
                .plus(timeout)
                .plus(reportInterval())
                .plus(usePrecision());
    }
}
