package io.zitipekko.actors.controller.settings;

import java.time.Duration;

/** The lifetimes of the tokens of a log-in: {@code edge.oidc} of the node file. */
public record TokenDurations(Duration access, Duration refresh, Duration id) {
    public static final TokenDurations DEFAULT =
            new TokenDurations(Duration.ofMinutes(30), Duration.ofHours(24), Duration.ofMinutes(30));

    /** The longest of the three lifetimes. */
    public Duration longest() {
        Duration longer = access.compareTo(refresh) > 0 ? access : refresh;
        return longer.compareTo(id) > 0 ? longer : id;
    }
}
