package io.zitipekko.transport.xgress.end;

/**
 * Learns how far payloads overtake each other without a loss, in nanoseconds between the times at which they were sent.
 * Routers use several TCP connections for a link, and one of them may be more than a round trip behind the others. Not
 * thread-safe.
 */
final class Reordering {
    /** Tolerance before anything was learned. */
    private static final long MIN_NANOS = 10_000_000L;

    /** An observation counts for one to two of these periods, because paths change. */
    private static final long SPAN = 2_000_000_000L;

    private long greatest;
    private long greatestBefore;
    private long spanEnd;
    private boolean begun;
    // The largest delay of a payload that was sent twice, since the window last shrank. It is uncertain which copy was
    // acknowledged.
    private long perhaps;

    /** A payload that was sent once was acknowledged after one that was sent at {@code latest}. */
    void overtaken(long latest, long left, long now) {
        if (!begun || now - spanEnd >= 0) {
            begun = true;
            greatestBefore = now - spanEnd < SPAN ? greatest : 0;
            greatest = 0;
            spanEnd = now + SPAN;
        }
        if (latest > left) {
            greatest = Math.max(greatest, latest - left);
        }
    }

    /** A payload is taken for lost. Observations of earlier ones are settled. */
    void suspect() {
        perhaps = 0;
    }

    /**
     * Like {@link #overtaken}, for a payload that was sent twice. Measures from its first copy, but the second may be
     * the one that has arrived.
     */
    void perhapsOvertaken(long latest, long left) {
        if (latest > left) {
            perhaps = Math.max(perhaps, latest - left);
        }
    }

    /** Both copies have arrived, so the first one was only late. */
    void wasNoLoss() {
        greatest = Math.max(greatest, perhaps);
        perhaps = 0;
    }

    /**
     * A payload counts as lost when another one was acknowledged that was sent later by more than this tolerance. It is
     * a quarter of the round trip, or the largest recent overtaking plus a quarter. It stays below half of the
     * retransmission time, because otherwise only time-outs would find losses.
     */
    long tolerated(RttEstimator rtt) {
        long seen = Math.max(greatest, greatestBefore);
        return Math.max(Math.max(MIN_NANOS, rtt.smoothed() / 4), Math.min(seen + seen / 4, rtt.timeout(0) / 2));
    }
}
