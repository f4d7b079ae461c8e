package io.zitipekko.transport.xgress.end;

import io.zitipekko.transport.xgress.XgressOptions;

/**
 * Estimates the round-trip time and derives the retransmission time from it, in the manner of <a
 * href="https://datatracker.ietf.org/doc/html/rfc6298">RFC 6298</a>. Uses only this end's own send times, because the
 * clocks of other nodes set the stamps in messages (protocol/04 section 2.5). Not thread-safe.
 */
final class RttEstimator {
    /** Longer samples come from a suspended machine, not from the path. */
    private static final long ABSURD_NANOS = 60_000_000_000L;

    /**
     * Shortest margin. On an even path the variation disappears, and a slightly late acknowledgement would look like a
     * loss.
     */
    private static final long MIN_MARGIN = 20_000_000L;

    private static final long TOLERATED_QUEUE = 5_000_000L;
    private static final long LONG_QUEUE = 100_000_000L;
    private static final long LONG_QUEUE_OF_LAN = 12_000_000L;
    private static final int SPAN = 1 << 16;

    private final long start;
    private final long min;
    private final long max;
    private long smoothed;
    // Changes with each sample. A round trip may bring many samples, of which the greatest deviation counts.
    private long deviation;
    private long greatestDeviation;
    private long variation;
    private long roundEnd;
    // Shortest samples of this span and of the one before, because a path may change.
    private long least = Long.MAX_VALUE;
    private long leastBefore = Long.MAX_VALUE;
    private int samples;
    private long last;

    RttEstimator(XgressOptions options) {
        this.start = options.retransmitStart().toNanos();
        this.min = options.retransmitMin().toNanos();
        this.max = options.retransmitMax().toNanos();
    }

    /** @param now the time at which the acknowledgement arrived */
    void sample(long nanos, long now) {
        if (nanos < 0 || nanos > ABSURD_NANOS) {
            return;
        }
        least = Math.min(least, nanos);
        if (++samples == SPAN) {
            leastBefore = least;
            least = Long.MAX_VALUE;
            samples = 0;
        }
        last = nanos;
        if (smoothed == 0) {
            smoothed = Math.max(1, nanos);
            deviation = nanos / 2;
            variation = deviation;
            roundEnd = now + smoothed;
        } else {
            deviation += (Math.abs(smoothed - nanos) - deviation) / 4;
            smoothed = Math.max(1, smoothed + (nanos - smoothed) / 8);
            vary(now);
        }
    }

    /**
     * The variation grows at once. It falls by a quarter of the difference per round trip, not per sample. A stream
     * takes many samples in one round trip and would forget the variation too soon.
     */
    private void vary(long now) {
        greatestDeviation = Math.max(greatestDeviation, deviation);
        variation = Math.max(variation, deviation);
        if (now - roundEnd >= 0) {
            variation -= (variation - greatestDeviation) / 4;
            greatestDeviation = 0;
            roundEnd = now + smoothed;
        }
    }

    /** Nanoseconds; 0 before the first sample. */
    long smoothed() {
        return smoothed;
    }

    /**
     * Whether the last acknowledged payload spent a good part of its time in queues. If so, sending more would not make
     * data arrive sooner. The last sample decides, not the mean, because a link that repairs a loss delays the data
     * behind it now and then.
     */
    boolean isQueueing() {
        long shortest = Math.min(least, leastBefore);
        return last - shortest > shortest / 4 + TOLERATED_QUEUE;
    }

    /**
     * Whether queues have recently held payloads for more than a tenth of a second plus twice the pure travel time.
     * Repairs of single losses on a link do not cause this.
     */
    boolean isQueueLong() {
        long shortest = Math.min(least, leastBefore);
        // Divide instead of multiplying. After a failed path the shortest time is unknown and has the largest possible
        // value.
        return (Math.min(last, smoothed) - LONG_QUEUE) / 3 > shortest;
    }

    /** Whether this is a LAN, whose queue is much longer than its round trip needs. */
    boolean isQueueLongForLan() {
        long shortest = Math.min(least, leastBefore);
        return shortest < LONG_QUEUE_OF_LAN && Math.min(last, smoothed) - shortest > LONG_QUEUE_OF_LAN;
    }

    /** Starts anew, because payloads take another way. Its round trip is 0 if it is unknown. */
    void assume(long nanos, long now) {
        smoothed = 0;
        if (nanos > 0) {
            sample(nanos, now);
        }
    }

    /** The path has failed for a while. A different path may follow. */
    void forgetLeast() {
        least = Long.MAX_VALUE;
        leastBefore = Long.MAX_VALUE;
        samples = 0;
    }

    /** The retransmission time after {@code backoff} consecutive time-outs without an acknowledgement. */
    long timeout(int backoff) {
        long base = smoothed == 0 ? start : smoothed + Math.max(4 * variation, Math.max(smoothed, MIN_MARGIN));
        return Math.min(max, Math.max(min, base) << Math.min(backoff, 16));
    }
}
