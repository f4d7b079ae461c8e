package io.zitipekko.config.section;

import io.zitipekko.actors.controller.settings.TokenDurations;
import io.zitipekko.transport.text.GoDuration;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Reads {@code edge.oidc} of a controller's file (protocol/07 section 6): the validity of the tokens of a log-in. */
public final class OidcSection {
    private static final Duration MIN_DURATION = Duration.ofMinutes(1);

    private OidcSection() {}

    /** @param warnings receives a line for each default that is too short and therefore replaced */
    public static TokenDurations durations(Section edge, List<String> warnings) {
        Optional<Section> found = edge.section("oidc");
        if (found.isEmpty()) {
            return TokenDurations.DEFAULT;
        }
        Section oidc = found.get();
        Duration access = atLeast(MIN_DURATION, oidc, "accessTokenDuration", TokenDurations.DEFAULT.access(), warnings);
        Duration id = atLeast(MIN_DURATION, oidc, "idTokenDuration", TokenDurations.DEFAULT.id(), warnings);
        Duration refresh = atLeast(
                access.plus(MIN_DURATION), oidc, "refreshTokenDuration", TokenDurations.DEFAULT.refresh(), warnings);
        return new TokenDurations(access, refresh, id);
    }

    private static Duration atLeast(Duration least, Section oidc, String key, Duration usual, List<String> warnings) {
        Duration wanted = oidc.duration(key).orElse(usual);
        if (wanted.compareTo(least) >= 0) {
            return wanted;
        }
        if (oidc.has(key)) {
            throw FixedLimits.stricter(oidc, key, GoDuration.text(least) + " or more");
        }
        warnings.add(oidc.at(key) + ": " + GoDuration.text(wanted) + " is too short, using " + GoDuration.text(least));
        return least;
    }
}
