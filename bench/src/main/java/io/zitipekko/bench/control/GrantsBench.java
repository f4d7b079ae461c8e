package io.zitipekko.bench.control;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.bench.Bench;
import io.zitipekko.bench.BenchException;
import io.zitipekko.bench.Setting;
import io.zitipekko.bench.process.Agent;
import io.zitipekko.bench.process.BenchNetwork;
import io.zitipekko.bench.process.CpuMeter;
import io.zitipekko.bench.report.Figure;
import io.zitipekko.bench.report.Rounds;
import io.zitipekko.local.NetworkHome;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * Grants that all end at the same instant, each with one open circuit. As many identities as services have a grant for each
 * service. The times count from that instant, until the application sees the end of a connection.
 */
public final class GrantsBench implements Bench {
    private static final String GRANTED = "granted";
    private static final Duration SPARE = Duration.ofSeconds(10);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @Override
    public String name() {
        return "grants";
    }

    @Override
    public String description() {
        return "thousands of grants end in the same second: time until their connections are closed";
    }

    @Override
    public List<String> figures(Setting setting) {
        return List.of("grants.closed.first", "grants.closed.all", "grants.deleted", "grants.cpu");
    }

    @Override
    public void run(Setting setting) throws Exception {
        BenchNetwork network = setting.freshNetwork();
        ControlPlane control = new ControlPlane(setting);
        int side = (int) Math.sqrt(setting.sizes().identities());
        List<String> names =
                IntStream.range(0, side).mapToObj(i -> "granted-" + i).toList();
        List<String> services = new ArrayList<>();
        List<String> identities = new ArrayList<>();
        for (String name : names) {
            services.add(network.setup().createService(name, true, BenchNetwork.DIALED));
            network.setup().enrollIdentity(name, GRANTED);
            identities.add(network.setup().management().resolve("identities", "name:" + name));
        }
        network.host(names);

        // A policy opens the circuits, because nobody knows beforehand how long that takes.
        String policy = network.setup()
                .createPolicy(
                        "service-policies",
                        GRANTED,
                        "Dial",
                        List.of("#" + GRANTED),
                        List.of("#" + BenchNetwork.DIALED));
        network.setup()
                .createPolicy(
                        "edge-router-policies",
                        GRANTED,
                        "",
                        List.of("#" + GRANTED),
                        List.of("#" + NetworkHome.routerAttribute(0)));
        int count = side * side;
        setting.progress().say("grants: opening %d circuits", count);
        long began = System.nanoTime();
        for (String name : names) {
            ObjectNode arguments = Agent.arguments()
                    .put("identity", network.home().identityFile(name).toString());
            names.forEach(arguments.putArray("services")::add);
            network.client().call("hold-as", arguments);
        }

        // A grant is created faster than a circuit.
        Duration left = SPARE.plusNanos(System.nanoTime() - began);
        long end = System.nanoTime() + left.toNanos();
        Instant expiresAt = Instant.now().plus(left);
        setting.progress().say("grants: one for each circuit, ending in %d s", left.toSeconds());
        control.create(
                "grants",
                count,
                i -> ControlPlane.JSON
                        .createObjectNode()
                        .put("identityId", identities.get(i / side))
                        .put("serviceId", services.get(i % side))
                        .put("expiresAt", expiresAt.toString())
                        .put("reason", "bench"));
        network.setup().management().delete("service-policies", policy);
        if (end - System.nanoTime() < SPARE.toNanos() / 2) {
            throw new BenchException("the grants were created too close to their end");
        }
        while (end - System.nanoTime() > 0) {
            LockSupport.parkNanos(end - System.nanoTime());
        }
        measure(setting, control, end);
    }

    private static void measure(Setting setting, ControlPlane control, long end) {
        Agent client = setting.network().client();
        CpuMeter cpu = CpuMeter.start(setting.network().processes());
        JsonNode closed = client.call("held-ended", Agent.arguments().put("millis", TIMEOUT.toMillis()));
        setting.report()
                .add(Figure.of(
                                "grants.closed.first",
                                "ms",
                                (closed.path("first").asLong() - end) / 1e6)
                        .above(0, "no circuit closes before the end"));
        setting.report()
                .add(Figure.of("grants.closed.all", "ms", (closed.path("last").asLong() - end) / 1e6));
        // Only now, because the questions would slow the closing.
        while (control.count("grants") > 0) {
            if (System.nanoTime() - end > TIMEOUT.toNanos()) {
                throw new BenchException("grants were still stored " + TIMEOUT.toSeconds() + " s after their end");
            }
            LockSupport.parkNanos(Duration.ofMillis(250).toNanos());
        }
        setting.report().add(Figure.of("grants.deleted", "ms", (System.nanoTime() - end) / 1e6));
        Rounds rounds = new Rounds();
        rounds.addCpu("grants.cpu", "ms", cpu.spentMillis(), 1);
        rounds.figures().forEach(setting.report()::add);
        client.call("release", Agent.arguments());
        client.call("leave", Agent.arguments());
    }
}
