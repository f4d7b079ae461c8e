package io.zitipekko.actors.dial;

import java.time.Duration;
import java.util.Optional;

/**
 * The reasons to retry a dial, with the time for which each may delay it. Every limit counts from the dial's arrival at
 * the node, so limits never add up: whatever mix of reasons a dial meets, its retries stop at {@link #DEADLINE}. That is
 * enough because the dial only waits for things that existed before it.
 */
public enum DialRetry {
    /** The router has no controller. The last one may be back in a moment. */
    NO_CONTROLLER(3_000),
    /** The session is unknown, but another controller may have created it a moment ago. */
    SESSION_NOT_REPLICATED(2_000),
    /** There is no terminator or path, and the controller is still learning its routers, links and terminators. */
    CONTROLLER_SYNCING(DialRetry.DEADLINE_MILLIS),
    /** The same, but the router will ask another controller next, which needs some of the time. */
    ANOTHER_CONTROLLER_MAY_KNOW(2_000),
    /** There is no terminator or path, but an update from another controller may be on its way. */
    TERMINATOR_NOT_REPLICATED(500);

    private static final long DEADLINE_MILLIS = 5_000;
    private static final Duration INTERVAL = Duration.ofMillis(100);

    /** By default, OpenZiti's SDKs give up after this time. */
    public static final Duration DEADLINE = Duration.ofMillis(DEADLINE_MILLIS);

    private final Duration limit;

    DialRetry(long limitMillis) {
        this.limit = Duration.ofMillis(limitMillis);
    }

    /**
     * The delay before the next try; empty if the dial must be refused now.
     *
     * @param elapsed time since the dial arrived
     */
    public Optional<Duration> delay(Duration elapsed) {
        Duration left = limit.minus(elapsed);
        if (left.isNegative() || left.isZero()) {
            return Optional.empty();
        }
        return Optional.of(left.compareTo(INTERVAL) < 0 ? left : INTERVAL);
    }
}
