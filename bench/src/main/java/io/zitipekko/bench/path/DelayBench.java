package io.zitipekko.bench.path;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.bench.Bench;
import io.zitipekko.bench.Setting;
import io.zitipekko.bench.process.Agent;
import io.zitipekko.bench.process.BenchNetwork;
import io.zitipekko.bench.process.Launcher;
import io.zitipekko.bench.process.Namespaces;
import io.zitipekko.bench.report.Figure;
import io.zitipekko.bench.report.Rounds;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * One encrypted circuit whose link has delay and loss, compared with plain TCP over the same path. Measures bulk
 * transfers in both directions, and the time from a dial to the first returned byte. Has its own network, with the
 * second router and the host at the far end. Starts itself again in {@link Namespaces}.
 */
public final class DelayBench implements Bench {
    private static final int MAX_ROUNDS = 3;
    private static final int LOSSY_PART = 32;

    /** @param loss loss in percent */
    private record Condition(int millis, double loss) {
        String name() {
            String percent = loss == Math.rint(loss) ? Integer.toString((int) loss) : Double.toString(loss);
            return "delay." + millis + "ms.loss" + percent;
        }
    }

    private static List<Condition> conditions() {
        List<Condition> all = new ArrayList<>();
        // A condition without delay shows the cost of the path itself and of this machine.
        all.add(new Condition(0, 0));
        for (int millis : new int[] {20, 100}) {
            for (double loss : new double[] {0, 0.1, 1}) {
                all.add(new Condition(millis, loss));
            }
        }
        return all;
    }

    @Override
    public String name() {
        return "delay";
    }

    @Override
    public String description() {
        return "a link with delay and loss, beside plain TCP over the same path; needs namespaces and TUN devices";
    }

    @Override
    public List<String> figures(Setting setting) {
        return conditions().stream()
                .flatMap(
                        c -> List.of("tcp", "up", "down", "first-byte").stream().map(end -> c.name() + "." + end))
                .toList();
    }

    @Override
    public void run(Setting setting) throws IOException, InterruptedException {
        if (!Namespaces.isInside()) {
            Namespaces.run(name(), setting);
            return;
        }
        Machine far = Machine.unlimited("far", 1);
        far.line(Duration.ZERO, 0);
        Launcher launcher = setting.launcher().within(far.within(), "router-b", "host", "floor-server");
        try (BenchNetwork network = BenchNetwork.startApart(
                        launcher, setting.folder().resolve("apart"), Machine.HUB, far.address());
                Agent server = launcher.startAgent("floor-server");
                Agent client = launcher.startAgent("floor-client")) {
            ObjectNode tcp = Agent.arguments().put("host", far.address());
            tcp.put(
                    "port",
                    server.call("floor-serve", tcp.deepCopy()).path("port").asInt());
            warmUp(setting, network, client, tcp);
            for (Condition condition : conditions()) {
                setting.progress().say("%s", condition.name());
                far.line(Duration.ofMillis(condition.millis()), condition.loss() / 100);
                measure(setting, condition, network, client, tcp);
            }
        }
    }

    private static void warmUp(Setting setting, BenchNetwork network, Agent client, ObjectNode tcp) {
        long bytes = setting.sizes().bytes() / 4;
        setting.warmUp("delay", "MB/s", () -> {
            client.call("floor-bulk", tcp.deepCopy().put("bytes", bytes));
            return 2 * bytes / 1e6 / (bulk(network, bytes, true) + bulk(network, bytes, false));
        });
    }

    private static void measure(
            Setting setting, Condition condition, BenchNetwork network, Agent client, ObjectNode tcp) {
        // Without loss, transfer as much as in other benches, so that the start of the windows has little influence.
        long bytes = condition.loss() == 0
                ? setting.sizes().bytes()
                : setting.sizes().bytes() / LOSSY_PART;
        Rounds rounds = new Rounds();
        String name = condition.name();
        for (int i = -1; i < Math.min(MAX_ROUNDS, setting.sizes().rounds()); i++) {
            double plain = client.call("floor-bulk", tcp.deepCopy().put("bytes", bytes))
                    .path("seconds")
                    .asDouble();
            if (i < 0) {
                // The first transfer under a new condition still has the windows of the previous one.
                bulk(network, bytes, true);
                bulk(network, bytes, false);
                continue;
            }
            rounds.add(name + ".tcp", "MB/s", bytes / 1e6 / plain);
            rounds.add(name + ".up", "MB/s", bytes / 1e6 / bulk(network, bytes, true));
            rounds.add(name + ".down", "MB/s", bytes / 1e6 / bulk(network, bytes, false));
            long began = System.nanoTime();
            network.client()
                    .call(
                            "ping",
                            Agent.arguments()
                                    .put("service", BenchNetwork.ENCRYPTED)
                                    .put("bytes", 64)
                                    .put("count", 1));
            rounds.add(name + ".first-byte", "ms", (System.nanoTime() - began) / 1e6);
        }
        double floor = rounds.figure(name + ".tcp").median();
        for (Figure figure : rounds.figures()) {
            boolean bulk = figure.unit().equals("MB/s") && !figure.name().endsWith(".tcp");
            setting.report().add(bulk ? figure.withFloor(floor) : figure);
        }
    }

    private static double bulk(BenchNetwork network, long bytes, boolean up) {
        network.open(List.of(BenchNetwork.ENCRYPTED), 1, bytes, up);
        return network.client().call("move", Agent.arguments()).path("seconds").asDouble();
    }
}
