package io.zitipekko.command.server;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * What a token shall give.
 *
 * @param roles role attributes; empty leaves those of an existing identity or router
 * @param reEnroll whether the identity or router must exist, and its certificate may be revoked
 * @param ephemeral the time away after which an identity is deleted; empty keeps it
 */
record Invitation(List<String> roles, Duration lifetime, boolean reEnroll, Optional<Duration> ephemeral) {
    String expiresAt() {
        return Instant.now().plus(lifetime).truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
