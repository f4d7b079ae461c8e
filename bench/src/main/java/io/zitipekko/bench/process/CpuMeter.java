package io.zitipekko.bench.process;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;

/** Measures the CPU time of processes from its creation on. */
public final class CpuMeter {
    private static final Duration QUIET_FOR = Duration.ofMillis(100);
    /** Processes count as idle when together they use less CPU time than this in 100 ms. */
    private static final double QUIET_MILLIS = 20;

    private static final Duration MAX_REST = Duration.ofSeconds(10);

    private final List<RunningProcess> processes;
    private final Map<String, Double> began = new TreeMap<>();

    private CpuMeter(List<RunningProcess> processes) {
        this.processes = List.copyOf(processes);
        this.processes.forEach(process -> began.put(process.role(), process.cpuMillis()));
    }

    public static CpuMeter start(List<RunningProcess> processes) {
        return new CpuMeter(processes);
    }

    public static CpuMeter start(RunningProcess... processes) {
        return new CpuMeter(List.of(processes));
    }

    /** Waits until the processes have finished earlier work. Takes at most ten seconds. */
    public static void awaitIdle(List<RunningProcess> processes) {
        long until = System.nanoTime() + MAX_REST.toNanos();
        double spent;
        do {
            CpuMeter cpu = start(processes);
            LockSupport.parkNanos(QUIET_FOR.toNanos());
            spent = cpu.spentMillis().values().stream()
                    .mapToDouble(Double::doubleValue)
                    .sum();
        } while (spent > QUIET_MILLIS && System.nanoTime() < until);
    }

    /** CPU milliseconds by role since the creation. */
    public Map<String, Double> spentMillis() {
        Map<String, Double> spent = new TreeMap<>();
        processes.forEach(
                process -> spent.put(process.role(), process.cpuMillis() - began.getOrDefault(process.role(), 0.0)));
        return spent;
    }
}
