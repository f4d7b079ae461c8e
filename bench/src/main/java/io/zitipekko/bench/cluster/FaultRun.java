package io.zitipekko.bench.cluster;

import io.zitipekko.bench.BenchException;
import io.zitipekko.bench.cluster.Fault.Victim;
import io.zitipekko.bench.report.Progress;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * Brings one fault after the other about while changes are made. After each one, all controllers must have the same
 * model in time, with every acknowledged change. Blocks. Not thread-safe.
 */
final class FaultRun {
    /**
     * JVM options by which a controller writes a snapshot after few changes. Most controllers live for less than a minute,
     * so the second compiler would never pay.
     */
    static final String OPTIONS = "-XX:TieredStopAtLevel=1 -Dziti.model-log.snapshot-after=" + FaultRun.SNAPSHOT_AFTER;

    private static final int SNAPSHOT_AFTER = 60;
    private static final int SOME = 20;
    private static final long DELAY_MILLIS = 300;
    private static final Duration EQUAL = Duration.ofSeconds(30);
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    /** On a busy machine, three processes that start at once need minutes. */
    private static final Duration START = Duration.ofMinutes(4);

    private final ClusterNetwork network;
    private final Writers writers;
    private final Progress progress;

    FaultRun(ClusterNetwork network, Writers writers, Progress progress) {
        this.network = network;
        this.writers = writers;
        this.progress = progress;
    }

    /**
     * @param writable seconds from the fault to the next changes; 0 when all controllers were hit
     * @param started seconds until the ended controllers answered again; 0 without one
     * @param equal seconds from the end of the fault until all controllers were equal
     */
    record Outcome(double writable, double started, double equal) {}

    /** @throws BenchException when a change was lost, or the controllers did not become equal */
    Outcome run(Fault fault) throws IOException {
        int leader = network.leader();
        int follower = (leader + 1) % ClusterNetwork.CONTROLLERS;
        List<Integer> victims = switch (fault.victim()) {
            case LEADER -> List.of(leader);
            case FOLLOWER -> List.of(follower);
            case ALL -> IntStream.range(0, ClusterNetwork.CONTROLLERS).boxed().toList();
        };
        boolean all = fault.victim() == Victim.ALL;
        if (all && fault.behind()) {
            dropLog(List.of(leader, follower));
        }
        long began = System.nanoTime();
        begin(fault, victims);
        double writable = 0;
        if (!all) {
            int[] others = IntStream.range(0, ClusterNetwork.CONTROLLERS)
                    .filter(i -> !victims.contains(i))
                    .toArray();
            writers.awaitFurther(others, Writers.FRESH, TIMEOUT);
            writable = (System.nanoTime() - began) / 1e9;
            if (fault.behind()) {
                dropLog(Arrays.stream(others).boxed().toList());
            }
        }
        LockSupport.parkNanos(began + fault.millis() * 1_000_000L - System.nanoTime());
        end(fault, victims);
        long ended = System.nanoTime();
        writers.pause();
        double started = 0;
        if (fault.ends()) {
            ClusterNetwork.await(
                    "the controllers respond again",
                    START,
                    () -> victims.stream().allMatch(i -> network.members(i).isPresent()));
            started = (System.nanoTime() - ended) / 1e9;
        }
        return new Outcome(writable, started, check(ended));
    }

    private void begin(Fault fault, List<Integer> victims) {
        for (int i : victims) {
            switch (fault.kind()) {
                case KILL -> network.controller(i).kill();
                case STOP -> network.controller(i).close();
                case FREEZE -> network.controller(i).freeze();
                case CUT -> network.cables().cut(i, true);
                case DELAY -> network.cables().delay(i, DELAY_MILLIS);
            }
        }
    }

    private void end(Fault fault, List<Integer> victims) {
        for (int i : victims) {
            switch (fault.kind()) {
                case KILL, STOP -> network.start(i);
                case FREEZE -> network.controller(i).resume();
                case CUT -> network.cables().cut(i, false);
                case DELAY -> network.cables().delay(i, 0);
            }
        }
    }

    /**
     * Lets these controllers write a snapshot and delete their log before it. They delete whole files only, and each new
     * leader begins a new file.
     */
    private void dropLog(List<Integer> controllers) {
        for (int i : controllers) {
            ClusterNetwork.await("controller " + (i + 1) + " is the leader", TIMEOUT, () -> {
                network.lead(i);
                return true;
            });
            long enough = writers.acknowledged() + SNAPSHOT_AFTER + SOME;
            ClusterNetwork.await("enough changes for a snapshot", TIMEOUT, () -> writers.acknowledged() >= enough);
        }
    }

    /** Returns the seconds until all controllers were equal. */
    private double check(long ended) throws IOException {
        try {
            ClusterNetwork.await("all controllers are in sync", START, network::equal);
            double seconds = (System.nanoTime() - ended) / 1e9;
            ClusterNetwork.await("every change has a response", TIMEOUT, writers::idle);
            ClusterNetwork.await("all controllers are still in sync", EQUAL, network::equal);
            List<String> wrong;
            List<Long> before;
            do {
                before = network.indexes();
                wrong = writers.check();
                // A new leader may have committed the last entry of the former one while the models were read.
            } while (!wrong.isEmpty() && !network.indexes().equals(before));
            if (!wrong.isEmpty()) {
                throw new BenchException(wrong.size() + " entities are wrong: "
                        + String.join("; ", wrong.subList(0, Math.min(wrong.size(), SOME))));
            }
            if (seconds > EQUAL.toSeconds()) {
                progress.say("SLOW: the controllers took %.1f s to get in sync", seconds);
            }
            return seconds;
        } finally {
            writers.goOn();
        }
    }
}
