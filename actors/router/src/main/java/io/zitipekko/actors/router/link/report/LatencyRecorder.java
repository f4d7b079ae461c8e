package io.zitipekko.actors.router.link.report;

import io.zitipekko.transport.control.proto.metrics.Histogram;
import io.zitipekko.transport.metrics.RecentValues;
import java.time.Duration;

/** Summarizes the latest round trips of one link for reports. Keeps a limited number. Thread-safe. */
public final class LatencyRecorder {
    private final RecentValues nanos = new RecentValues();

    public void record(Duration roundTrip) {
        nanos.record(roundTrip.toNanos());
    }

    public boolean isEmpty() {
        return nanos.isEmpty();
    }

    /** Mean in nanoseconds; 0 without measurements. */
    public double mean() {
        return nanos.mean();
    }

    public Histogram toHistogram() {
        return nanos.toHistogram();
    }
}
