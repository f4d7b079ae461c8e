package io.zitipekko.bench.versus;

import io.zitipekko.bench.Setting;
import io.zitipekko.bench.process.CpuMeter;
import io.zitipekko.bench.process.Launcher;
import io.zitipekko.bench.process.Nodes;
import io.zitipekko.bench.report.Rounds;
import io.zitipekko.bench.tunnel.Servers;
import io.zitipekko.bench.tunnel.Traffic;
import io.zitipekko.bench.tunnel.Tunnelers;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * One product's nodes between OpenZiti's tunnelers. Each turn ends with quiet nodes, so that it takes no CPU time from
 * the other product's.
 */
final class Side {
    private static final String RATE = "throughput";
    private static final String ROUTER_CPU = "throughput.cpu.router";
    private static final String ROUND_TRIP = "rtt.64";
    private static final String DIAL_CPU = "dial.cpu";
    private static final String CONTROLLER_DIAL_CPU = "dial.cpu.controller";
    private static final String COLD_DIALS = "dial.cold";
    private static final String START = "start.controller";
    private static final String OPENED = "scale.opened";
    private static final String CROWDED_RATE = "scale.throughput";
    private static final String CROWDED_ROUTER = "scale.router";
    private static final String CROWDED_CONTROLLER = "scale.controller";

    static final List<String> FIGURES = List.of(
            ROUTER_CPU,
            RATE,
            ROUND_TRIP,
            DIAL_CPU,
            CONTROLLER_DIAL_CPU,
            OPENED,
            CROWDED_RATE,
            CROWDED_ROUTER,
            CROWDED_CONTROLLER,
            COLD_DIALS,
            START);

    private static final Duration COLD_FOR = Duration.ofSeconds(5);

    private final Setting setting;
    private final Servers servers;
    private final Tunnelers tunnelers;
    private final Nodes nodes;
    private final Launcher peer;
    private final Rounds rounds;
    private Traffic traffic;

    /** Replaces the running tunnelers by those of {@code peer}. */
    Side(Setting setting, Servers servers, Tunnelers tunnelers, Launcher peer, Rounds rounds) {
        this.setting = setting;
        this.servers = servers;
        this.tunnelers = tunnelers;
        this.nodes = tunnelers.nodes();
        this.peer = peer;
        this.rounds = rounds;
        tunnelers.stop();
        this.traffic = startTunnelers();
    }

    private Traffic startTunnelers() {
        tunnelers.startHost(peer);
        return new Traffic(setting.sizes(), servers, tunnelers.proxy("proxy"));
    }

    void warmUp() {
        traffic.round();
        nodes.settle();
    }

    void warmTurn() {
        CpuMeter cpu = CpuMeter.start(nodes.router(0), nodes.router(1));
        double rate = traffic.bulk();
        rounds.addCpu(ROUTER_CPU, "ms/MB", cpu.spentMillis(), Nodes.ROUTERS * traffic.megabytes());
        rounds.add(RATE, "MB/s", rate);
        rounds.add(ROUND_TRIP, "ms", traffic.roundTrips());

        cpu = CpuMeter.start(nodes.nodes());
        int dials = traffic.dials();
        // Removing a circuit is part of its cost.
        nodes.settle();
        Map<String, Double> spent = cpu.spentMillis();
        rounds.addCpu(DIAL_CPU, "ms", spent, dials);
        rounds.add(
                CONTROLLER_DIAL_CPU, "ms", spent.getOrDefault(nodes.controller().role(), 0.0) / dials);
    }

    void crowdedTurn(int circuits) {
        double opened = traffic.hold(circuits, () -> {
            nodes.settle();
            long router =
                    Math.max(nodes.router(0).residentKib(), nodes.router(1).residentKib());
            rounds.add(CROWDED_ROUTER, "MiB", router / 1024.0);
            rounds.add(CROWDED_CONTROLLER, "MiB", nodes.controller().residentKib() / 1024.0);
            rounds.add(CROWDED_RATE, "MB/s", traffic.bulk());
        });
        rounds.add(OPENED, "/s", opened);
        nodes.settle();
    }

    void coldTurn() {
        tunnelers.stop();
        double seconds = nodes.restart();
        traffic = startTunnelers();
        rounds.add(
                COLD_DIALS,
                "/s",
                traffic.dialFor(
                        Collections.min(List.of(COLD_FOR, setting.sizes().warmup()))));
        rounds.add(START, "s", seconds);
        nodes.settle();
    }
}
