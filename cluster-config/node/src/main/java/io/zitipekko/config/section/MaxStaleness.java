package io.zitipekko.config.section;

import io.zitipekko.actors.model.QuorumLease;
import io.zitipekko.transport.text.GoDuration;
import java.time.Duration;
import java.util.Optional;

/** The key {@code maxStaleness} of controllers and routers. */
public final class MaxStaleness {
    private static final Duration MAX_DURATION = Duration.ofDays(30);

    private MaxStaleness() {}

    /** Empty without a limit. */
    public static Optional<Duration> read(Section root) {
        String expected = "a duration from " + QuorumLease.MIN_DURATION.toSeconds() + "s to " + MAX_DURATION.toHours()
                + "h, such as 5m; remove the key for no limit";
        return root.parsed("maxStaleness", expected, text -> {
            Duration limit = GoDuration.parse(text);
            if (limit.compareTo(QuorumLease.MIN_DURATION) < 0 || limit.compareTo(MAX_DURATION) > 0) {
                throw new IllegalArgumentException("out of range");
            }
            return limit;
        });
    }
}
