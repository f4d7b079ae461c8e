package io.zitipekko.actors.router.metrics;

import io.zitipekko.transport.control.proto.metrics.Meter;

/** A count and its rates per second over the last 1, 5 and 15 minutes, as moving averages. Not thread-safe. */
final class Rate {
    private static final int[] WINDOW_SECONDS = {60, 300, 900};

    private final double[] averages = new double[WINDOW_SECONDS.length];
    private long count;
    private long sinceTick;
    private double seconds;

    void add(long more) {
        count += more;
        sinceTick += more;
    }

    long count() {
        return count;
    }

    /** Sets the count of a counter that only grows. */
    void reach(long total) {
        add(Math.max(0, total - count));
    }

    /** @param elapsed seconds since the last tick */
    void tick(double elapsed) {
        if (elapsed <= 0) {
            return;
        }
        double now = sinceTick / elapsed;
        for (int i = 0; i < averages.length; i++) {
            averages[i] = seconds == 0
                    ? now
                    : averages[i] + (now - averages[i]) * (1 - Math.exp(-elapsed / WINDOW_SECONDS[i]));
        }
        seconds += elapsed;
        sinceTick = 0;
    }

    Meter toMeter() {
        return Meter.newBuilder()
                .setCount(count)
                .setM1Rate(averages[0])
                .setM5Rate(averages[1])
                .setM15Rate(averages[2])
                .setMeanRate(seconds == 0 ? 0 : count / seconds)
                .build();
    }
}
