package io.zitipekko.bench.tunnel;

import io.zitipekko.bench.BenchException;
import java.util.function.DoublePredicate;

/** Finds the highest rate that passes a trial. Each search begins where the last one ended. Not thread-safe. */
final class RateSearch {
    private static final double FIRST = 4_000;
    private static final double LOWEST = 50;
    private static final double HIGHEST = 1e7;
    private static final double WIDE_STEP = 1.4;
    private static final double STEP = 1.1;

    private double rate = FIRST;

    /** Makes one trial, and takes a wide step towards the limit. */
    void approach(DoublePredicate passes) {
        rate = Math.max(LOWEST, passes.test(rate) ? rate * WIDE_STEP : rate / STEP);
    }

    /** Steps up until a trial fails, or down until one passes. The last trial that passed has the highest rate. */
    void find(DoublePredicate passes) {
        if (passes.test(rate)) {
            while (passes.test(checked(rate * STEP))) {
                rate *= STEP;
            }
            return;
        }
        // The steps grow, so that a path that loses everything is given up soon.
        double step = 1;
        do {
            step *= STEP;
            rate = checked(rate / step);
        } while (!passes.test(rate));
    }

    private static double checked(double rate) {
        if (rate < LOWEST || rate > HIGHEST) {
            throw new BenchException(
                    "the rate with under 1 % loss is not between 50 and 10,000,000 datagrams a second");
        }
        return rate;
    }
}
