package io.zitipekko.bench.report;

import java.time.Duration;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;

/**
 * Repeats a bench's work until it stops getting faster. How long the JVMs compile depends on the machine, so no fixed
 * time fits.
 *
 * @param cold the mean of the samples in the first span
 * @param seconds how long it took
 */
public record Warmup(double cold, double seconds) {
    /** A smaller gain is noise. */
    private static final double GAIN = 1.05;

    private static final int SPANS_WITHOUT_GAIN = 2;

    /**
     * Runs {@code sample} in spans of half of {@code steadyFor}, until two in a row do not beat the best earlier one.
     *
     * @param unit of the samples, as of a {@link Figure}
     * @param sample does the work once, and returns what the figure measures
     */
    public static Warmup untilSteady(Duration steadyFor, String unit, DoubleSupplier sample) {
        return untilSteady(steadyFor, unit, sample, System::nanoTime);
    }

    static Warmup untilSteady(Duration steadyFor, String unit, DoubleSupplier sample, LongSupplier nanos) {
        long began = nanos.getAsLong();
        long span = steadyFor.toNanos() / SPANS_WITHOUT_GAIN;
        double cold = mean(sample, span, nanos);
        double best = cold;
        int withoutGain = 0;
        while (withoutGain < SPANS_WITHOUT_GAIN) {
            double now = mean(sample, span, nanos);
            if (Figure.largerIsBetter(unit) ? now > best * GAIN : now * GAIN < best) {
                best = now;
                withoutGain = 0;
            } else {
                withoutGain++;
            }
        }
        return new Warmup(cold, (nanos.getAsLong() - began) / 1e9);
    }

    private static double mean(DoubleSupplier sample, long span, LongSupplier nanos) {
        long began = nanos.getAsLong();
        double sum = 0;
        int count = 0;
        do {
            sum += sample.getAsDouble();
            count++;
        } while (nanos.getAsLong() - began < span);
        return sum / count;
    }
}
