package io.zitipekko.bench.data;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.bench.Bench;
import io.zitipekko.bench.Setting;
import io.zitipekko.bench.floor.Floors;
import io.zitipekko.bench.process.Agent;
import io.zitipekko.bench.process.BenchNetwork;
import io.zitipekko.bench.process.CpuMeter;
import io.zitipekko.bench.report.Rounds;
import java.util.ArrayList;
import java.util.List;

/**
 * Bulk transfers over 1, 4 and 8 circuits at once, in each direction, with and without end-to-end encryption. Every
 * round dials new circuits. The time starts with the first sent byte. It ends with the receiver's receipt (to the host)
 * or the last byte (from the host). The receiver checks number and CRC-32C.
 */
public final class ThroughputBench implements Bench {
    private static final int[] CIRCUITS = {1, 4, 8};

    private record Case(boolean encrypted, int circuits, boolean up) {
        String figure() {
            return "throughput." + (up ? "up" : "down") + "." + circuits + "." + (encrypted ? "encrypted" : "plain");
        }
    }

    @Override
    public String name() {
        return "throughput";
    }

    @Override
    public String description() {
        return "bulk over 1, 4 and 8 circuits, both directions, encrypted and not";
    }

    private static List<Case> cases() {
        List<Case> cases = new ArrayList<>();
        for (boolean encrypted : new boolean[] {true, false}) {
            for (int circuits : CIRCUITS) {
                for (boolean up : new boolean[] {true, false}) {
                    cases.add(new Case(encrypted, circuits, up));
                }
            }
        }
        return cases;
    }

    @Override
    public List<String> figures(Setting setting) {
        return cases().stream()
                .map(Case::figure)
                .flatMap(name -> List.of(name, name + ".cpu").stream())
                .toList();
    }

    @Override
    public void run(Setting setting) throws Exception {
        Floors floors = setting.floors();
        // The start of the network is no part of the warm-up.
        setting.network();
        boolean first = true;
        for (Case c : cases()) {
            setting.progress().say("%s", c.figure());
            if (first) {
                setting.warmUp(c.figure(), "MB/s", () -> rate(setting, c));
            } else {
                setting.warmUpAgain("MB/s", () -> rate(setting, c));
            }
            first = false;
            measure(setting, c, floors);
        }
    }

    private static double rate(Setting setting, Case c) {
        open(setting, c);
        JsonNode moved = setting.network().client().call("move", Agent.arguments());
        return setting.sizes().bytes() / 1e6 / moved.path("seconds").asDouble();
    }

    private static void measure(Setting setting, Case c, Floors floors) {
        BenchNetwork network = setting.network();
        String name = c.figure();
        Rounds rounds = new Rounds();
        long each = setting.sizes().bytes() / c.circuits();
        double megabytes = each * c.circuits() / 1e6;
        for (int i = 0; i < setting.sizes().rounds(); i++) {
            open(setting, c);
            CpuMeter cpu = CpuMeter.start(network.processes());
            JsonNode moved = network.client().call("move", Agent.arguments());
            rounds.addCpu(name + ".cpu", "ms/MB", cpu.spentMillis(), megabytes);
            rounds.add(name, "MB/s", megabytes / moved.path("seconds").asDouble());
            if (c.circuits() > 1) {
                rounds.add(name + ".spread", "%", spread(moved.path("each")));
            }
        }
        setting.report().add(rounds.figure(name).withFloor(floors.relayMbs()));
        setting.report().add(rounds.figure(name + ".cpu").withFloor(floors.cpuPerMb(c.encrypted())));
        if (c.circuits() > 1) {
            setting.report().add(rounds.figure(name + ".spread"));
        }
    }

    private static void open(Setting setting, Case c) {
        String service = c.encrypted() ? BenchNetwork.ENCRYPTED : BenchNetwork.PLAIN;
        setting.network().open(List.of(service), c.circuits(), setting.sizes().bytes() / c.circuits(), c.up());
    }

    /** The difference between the slowest and the fastest circuit, in percent. */
    private static double spread(JsonNode seconds) {
        double fastest = Double.MAX_VALUE;
        double slowest = 0;
        for (JsonNode one : seconds) {
            fastest = Math.min(fastest, one.asDouble());
            slowest = Math.max(slowest, one.asDouble());
        }
        return 100 * (1 - fastest / slowest);
    }
}
