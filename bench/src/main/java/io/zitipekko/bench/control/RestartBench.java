package io.zitipekko.bench.control;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.bench.Bench;
import io.zitipekko.bench.BenchException;
import io.zitipekko.bench.Setting;
import io.zitipekko.bench.Sizes;
import io.zitipekko.bench.process.Agent;
import io.zitipekko.bench.process.BenchNetwork;
import io.zitipekko.bench.process.CpuMeter;
import io.zitipekko.bench.report.Figure;
import io.zitipekko.bench.report.Rounds;
import io.zitipekko.transport.thread.Background;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/**
 * Kills the controller and starts it again at once, with many services in its model. Measures the time until it answers
 * and until the first new dial succeeds. Checks that an open circuit survives. Then does the same with one router and
 * with ten at once. Measures the time until they have the data model, and the controller's CPU time for it.
 */
public final class RestartBench implements Bench {
    private static final long POLL_NANOS = 10_000_000;
    private static final long TIMEOUT_NANOS = 120_000_000_000L;
    private static final int MANY = 10;
    private static final double FASTEST_START_SECONDS = 0.2;

    @Override
    public String name() {
        return "restart";
    }

    @Override
    public String description() {
        return "the controller is killed and restarted, then the routers";
    }

    @Override
    public List<String> figures(Setting setting) {
        return List.of("restart.rest", "restart.dial", "restart.router", "restart.routers", "restart.routers.cpu");
    }

    @Override
    public void run(Setting setting) throws Exception {
        // Earlier benches enlarge the model.
        BenchNetwork network = setting.freshNetwork();
        ControlPlane control = new ControlPlane(setting);
        control.fill("services", setting.sizes().services(), ControlPlane::service);
        Rounds rounds = new Rounds();
        for (int i = 0; i < setting.sizes().rounds(); i++) {
            setting.progress().say("restart: round %d", i + 1);
            network.client()
                    .call(
                            "hold",
                            Agent.arguments()
                                    .put("service", BenchNetwork.ENCRYPTED)
                                    .put("circuits", 1));
            long started = network.restartController();
            CompletableFuture<Long> answering =
                    CompletableFuture.supplyAsync(() -> awaitAnswer(control), Background.THREADS);
            JsonNode dialed =
                    network.client().call("dial-until", Agent.arguments().put("service", BenchNetwork.ENCRYPTED));
            rounds.add("restart.rest", "s", (answering.join() - started) / 1e9);
            rounds.add("restart.dial", "s", (dialed.path("at").asLong() - started) / 1e9);
            JsonNode held = network.client().call("release", Agent.arguments());
            if (held.path("lost").asInt() > 0) {
                throw new BenchException("the open circuit did not survive the controller restart");
            }
            network.awaitMesh();
        }
        try (OpenPolicies _ = OpenPolicies.create(setting, control)) {
            routers(setting, network, control, rounds);
        } finally {
            network.shrink();
        }
        for (Figure figure : rounds.figures()) {
            setting.report()
                    .add(
                            figure.unit().equals("s")
                                    ? figure.above(FASTEST_START_SECONDS, "a JVM has to start")
                                    : figure);
        }
    }

    /** Restarts only additional routers. Those that other benches use keep running. */
    private static void routers(Setting setting, BenchNetwork network, ControlPlane control, Rounds rounds) {
        int first = BenchNetwork.ROUTERS;
        network.growTo(first + 1);
        for (int i = 0; i < setting.sizes().rounds(); i++) {
            setting.progress().say("restart: a router, round %d", i + 1);
            RouterModels.await(control, first + 1);
            long started = network.restartRouters(first);
            rounds.add("restart.router", "s", (RouterModels.await(control, first + 1) - started) / 1e9);
        }
        int many = first + (setting.sizes().rounds() < Sizes.FULL.rounds() ? 2 : MANY);
        network.growTo(many);
        setting.progress().say("restart: %d routers at once", many - first);
        RouterModels.await(control, many);
        CpuMeter cpu = CpuMeter.start(network.controller());
        long started = network.restartRouters(first);
        rounds.add("restart.routers", "s", (RouterModels.await(control, many) - started) / 1e9);
        rounds.addCpu("restart.routers.cpu", "ms", cpu.spentMillis(), many - first);
    }

    private static long awaitAnswer(ControlPlane control) {
        long until = System.nanoTime() + TIMEOUT_NANOS;
        while (true) {
            try (ApiConnection connection = control.anonymous()) {
                connection.get(ApiConnection.CLIENT + "version");
                return System.nanoTime();
            } catch (BenchException notYet) {
                if (System.nanoTime() > until) {
                    throw notYet;
                }
                LockSupport.parkNanos(POLL_NANOS);
            }
        }
    }
}
