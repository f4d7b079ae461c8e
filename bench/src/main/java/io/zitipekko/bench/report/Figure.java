package io.zitipekko.bench.report;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;

/**
 * One measured figure with a sample for each counted round.
 *
 * @param name stable name, for comparisons between runs
 * @param unit for {@code MB/s}, {@code /s} and {@code times} larger values are better, for all others smaller ones
 * @param runs one sample per round; at least one
 * @param floor limit of the machine, measured in the same run; empty when there is no meaningful limit
 * @param processes for CPU times, the median of each process's part
 * @param peerRuns OpenZiti's samples of the same rounds; empty when it was not measured
 */
public record Figure(
        String name,
        String unit,
        List<Double> runs,
        OptionalDouble floor,
        Map<String, Double> processes,
        List<Double> peerRuns) {
    public Figure {
        if (runs.isEmpty() || runs.stream().anyMatch(run -> !Double.isFinite(run) || run < 0)) {
            throw new IllegalArgumentException(
                    name + ": samples " + runs + " (expected: at least one, all of them numbers, none below zero)");
        }
        runs = List.copyOf(runs);
        processes = Map.copyOf(processes);
        peerRuns = List.copyOf(peerRuns);
    }

    public static Figure of(String name, String unit, List<Double> runs) {
        return new Figure(name, unit, runs, OptionalDouble.empty(), Map.of(), List.of());
    }

    public static Figure of(String name, String unit, double run) {
        return of(name, unit, List.of(run));
    }

    public Figure withFloor(double newFloor) {
        return new Figure(name, unit, runs, OptionalDouble.of(newFloor), processes, peerRuns);
    }

    public Figure withProcesses(Map<String, Double> newProcesses) {
        return new Figure(name, unit, runs, floor, newProcesses, peerRuns);
    }

    public Figure withPeer(List<Double> newPeerRuns) {
        return new Figure(name, unit, runs, floor, processes, newPeerRuns);
    }

    /** OpenZiti's median. */
    public OptionalDouble peer() {
        return peerRuns.isEmpty() ? OptionalDouble.empty() : OptionalDouble.of(median(peerRuns));
    }

    public double median() {
        return median(runs);
    }

    public double min() {
        return runs.stream().mapToDouble(Double::doubleValue).min().orElseThrow();
    }

    public double max() {
        return runs.stream().mapToDouble(Double::doubleValue).max().orElseThrow();
    }

    /** The median as a multiple of OpenZiti's, or else of the machine's limit. */
    public OptionalDouble ratio() {
        double base = peer().orElse(floor.orElse(0));
        return base > 0 ? OptionalDouble.of(median() / base) : OptionalDouble.empty();
    }

    /**
     * This figure, if each sample is above {@code bound}. A smaller one shows that the bench measured something else.
     *
     * @param why the reason for the bound
     */
    public Figure above(double bound, String why) {
        if (min() <= bound) {
            throw new IllegalArgumentException(
                    name + ": " + min() + " " + unit + " is implausible (expected: above " + bound + ", " + why + ")");
        }
        return this;
    }

    public boolean largerIsBetter() {
        return largerIsBetter(unit);
    }

    static boolean largerIsBetter(String unit) {
        return unit.endsWith("/s") || unit.equals("times");
    }

    static double median(List<Double> samples) {
        double[] sorted =
                samples.stream().mapToDouble(Double::doubleValue).sorted().toArray();
        int middle = sorted.length / 2;
        return sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
    }

    /** The value that this share of the samples does not exceed. Sorts {@code samples}. */
    public static double quantile(double[] samples, double share) {
        if (samples.length == 0) {
            throw new IllegalArgumentException("quantile of no samples");
        }
        Arrays.sort(samples);
        return samples[(int) Math.min(samples.length - 1L, Math.round(Math.ceil(share * samples.length)) - 1)];
    }
}
