package io.zitipekko.bench.fleet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.bench.Bench;
import io.zitipekko.bench.BenchException;
import io.zitipekko.bench.Setting;
import io.zitipekko.bench.Sizes;
import io.zitipekko.bench.process.Agent;
import io.zitipekko.bench.process.BenchNetwork;
import io.zitipekko.bench.process.CpuMeter;
import io.zitipekko.bench.report.Figure;
import io.zitipekko.management.ManagementClient;
import io.zitipekko.transport.text.GoDuration;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * A fleet of simulated routers at one controller. Each has a key, a certificate and a control channel of its own over
 * TLS, and reports a link to each other one. Then a third of them is lost, and returns. The controller is exact when it
 * shows for each router as many links as there are other routers.
 */
public final class FleetBench implements Bench {
    private static final String FLEET = "bench-fleet";
    private static final int ROUTERS = 400;
    private static final int FEW_ROUTERS = 30;
    private static final long POLL_NANOS = 500_000_000;
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    @Override
    public String name() {
        return "fleet";
    }

    @Override
    public String description() {
        return "400 simulated routers with 79,800 links; a third of them disconnect and return";
    }

    @Override
    public List<String> figures(Setting setting) {
        return List.of(
                "fleet.formed", "fleet.formed.cpu", "fleet.lost", "fleet.lost.cpu", "fleet.back", "fleet.back.cpu");
    }

    @Override
    public void run(Setting setting) throws Exception {
        int routers = setting.sizes().equals(Sizes.FULL) || setting.sizes().rounds() >= Sizes.FULL.rounds()
                ? ROUTERS
                : FEW_ROUTERS;
        BenchNetwork network = setting.network();
        ManagementClient management = network.setup().management();
        JsonNode fleet = management.fabric("POST", "fleets", body(routers));
        String path = "fleets/" + fleet.path("id").asText();
        try (Agent agent = setting.launcher().startAgent("fleet")) {
            setting.progress().say("fleet: %d routers enroll and connect", routers);
            agent.call("fleet-connect", joining(network, fleet, routers));
            measure(setting, "fleet.formed", path, routers, () -> agent.call("fleet-link", Agent.arguments()));
            int third = routers / 3;
            measure(
                    setting,
                    "fleet.lost",
                    path,
                    routers - third,
                    () -> agent.call("fleet-lose", Agent.arguments().put("routers", third)));
            measure(setting, "fleet.back", path, routers, () -> agent.call("fleet-return", Agent.arguments()));
        } finally {
            end(management, path);
        }
    }

    private static ObjectNode body(int routers) {
        return Agent.arguments()
                .put("name", FLEET)
                .put("limit", routers)
                .put("expiresAt", Instant.now().plus(Duration.ofHours(1)).toString());
    }

    private static ObjectNode joining(BenchNetwork network, JsonNode fleet, int routers) throws IOException {
        return Agent.arguments()
                .put("routers", routers)
                .put("jwt", fleet.path("enrollmentJwt").asText())
                .put("ca", Files.readString(network.home().authorities()));
    }

    private static void measure(Setting setting, String name, String path, int expected, Runnable change) {
        setting.progress().say("%s: %d routers, %d links", name, expected, expected * (expected - 1) / 2);
        BenchNetwork network = setting.network();
        CpuMeter cpu = CpuMeter.start(network.controller());
        long started = System.nanoTime();
        change.run();
        while (!exact(network.setup().management(), path, expected)) {
            if (System.nanoTime() - started > TIMEOUT.toNanos()) {
                throw new BenchException(
                        name + ": the controller does not show the true links after " + GoDuration.text(TIMEOUT));
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        setting.report().add(Figure.of(name, "s", (System.nanoTime() - started) / 1e9));
        setting.report()
                .add(Figure.of(
                        name + ".cpu",
                        "s",
                        cpu.spentMillis().values().stream()
                                        .mapToDouble(Double::doubleValue)
                                        .sum()
                                / 1e3));
    }

    private static boolean exact(ManagementClient management, String path, int expected) {
        int online = 0;
        for (JsonNode member : management.fabric("GET", path + "/members", null)) {
            boolean here = member.path("isOnline").asBoolean();
            if (member.path("links").asInt() != (here ? expected - 1 : 0)) {
                return false;
            }
            online += here ? 1 : 0;
        }
        return online == expected;
    }

    private static void end(ManagementClient management, String path) {
        for (JsonNode member : management.fabric("GET", path + "/members", null)) {
            management.delete("edge-routers", member.path("id").asText());
        }
        management.fabric("DELETE", path, null);
    }
}
