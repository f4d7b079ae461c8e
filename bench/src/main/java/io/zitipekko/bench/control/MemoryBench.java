package io.zitipekko.bench.control;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.bench.Bench;
import io.zitipekko.bench.BenchException;
import io.zitipekko.bench.Setting;
import io.zitipekko.bench.process.Agent;
import io.zitipekko.bench.process.BenchNetwork;
import io.zitipekko.bench.process.HeapMeter;
import io.zitipekko.bench.process.RunningProcess;
import io.zitipekko.bench.report.Figure;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleSupplier;

/**
 * The memory of idle objects. Compares the live heap after a full collection with and without them, and divides by
 * their number. Whatever else a process frees meanwhile would count against them, so the network is a fresh one.
 */
public final class MemoryBench implements Bench {
    private static final double KIB = 1024;
    private static final double NOISE_KIB = 16;
    // Fewer objects would be lost in the ups and downs of a heap, also in a quick run.
    private static final int MIN_CIRCUITS = 300;
    private static final int MIN_CONNECTIONS = 200;
    private static final int MIN_IDENTITIES = 1_000;

    @Override
    public String name() {
        return "memory";
    }

    @Override
    public String description() {
        return "per idle circuit and SDK connection at a router, per identity at the controller, a router's data model";
    }

    @Override
    public List<String> figures(Setting setting) {
        return List.of(
                "memory.circuit",
                "memory.circuit.hosted",
                "memory.connection",
                "memory.identity",
                "memory.controller",
                "memory.router");
    }

    /** The live heap in KiB, once the process has stopped freeing what earlier work has left. */
    public static double settled(RunningProcess process) {
        return settled(() -> HeapMeter.liveBytes(process) / KIB);
    }

    static double settled(DoubleSupplier heap) {
        double before;
        double now = heap.getAsDouble();
        do {
            before = now;
            now = heap.getAsDouble();
        } while (now < before - NOISE_KIB);
        return now;
    }

    @Override
    public void run(Setting setting) throws Exception {
        BenchNetwork network = setting.freshNetwork();
        circuits(setting, network);
        connections(setting, network);
        identities(setting, network);
        setting.report()
                .add(Figure.of("memory.controller", "MiB", network.controller().residentKib() / KIB));
        dataModel(setting, network);
    }

    /** Measures a router's whole data model, with many identities and with policies for all of them. */
    private static void dataModel(Setting setting, BenchNetwork network) throws Exception {
        ControlPlane control = new ControlPlane(setting);
        try (OpenPolicies _ = OpenPolicies.create(setting, control)) {
            RouterModels.await(control, network.routerCount());
            setting.report().add(Figure.of("memory.router", "MiB", HeapMeter.liveBytes(network.router(0)) / KIB / KIB));
        }
    }

    private static void circuits(Setting setting, BenchNetwork network) {
        int circuits = Math.max(MIN_CIRCUITS, setting.sizes().circuits());
        setting.progress().say("memory: %d idle circuits", circuits);
        // The first circuits load classes and fill pools.
        hold(network, 16);
        release(network);
        double dialed = settled(network.router(0));
        double hosted = settled(network.router(1));
        hold(network, circuits);
        report(setting, "memory.circuit", network.router(0), dialed, circuits);
        report(setting, "memory.circuit.hosted", network.router(1), hosted, circuits);
        release(network);
    }

    private static void hold(BenchNetwork network, int circuits) {
        network.client()
                .call(
                        "hold",
                        Agent.arguments().put("service", BenchNetwork.ENCRYPTED).put("circuits", circuits));
    }

    private static void release(BenchNetwork network) {
        if (network.client().call("release", Agent.arguments()).path("lost").asInt() > 0) {
            throw new BenchException("idle circuits were lost");
        }
        network.awaitNoCircuits();
    }

    /** Each connection has its own SDK context: a session, a TLS connection and a circuit. */
    private static void connections(Setting setting, BenchNetwork network) {
        int connections = Math.max(MIN_CONNECTIONS, setting.sizes().circuits() / 5);
        setting.progress().say("memory: %d SDK connections", connections);
        join(network, 4);
        network.client().call("leave", Agent.arguments());
        network.awaitNoCircuits();
        double before = settled(network.router(0));
        join(network, connections);
        report(setting, "memory.connection", network.router(0), before, connections);
        network.client().call("leave", Agent.arguments());
    }

    private static void join(BenchNetwork network, int count) {
        ObjectNode arguments = Agent.arguments();
        ArrayNode members = arguments.putArray("members");
        for (int i = 0; i < count; i++) {
            members.addObject()
                    .put("identity", network.home().identityFile("client").toString())
                    .put("service", BenchNetwork.ENCRYPTED);
        }
        network.client().call("join", arguments);
    }

    private static void identities(Setting setting, BenchNetwork network) throws Exception {
        int identities = Math.max(MIN_IDENTITIES, setting.sizes().writes() * 2);
        setting.progress().say("memory: %d identities", identities);
        ControlPlane control = new ControlPlane(setting);
        List<String> names = new ArrayList<>();
        for (int i = 0; i < identities; i++) {
            names.add("memory-" + System.nanoTime() + "-" + i);
        }
        double before = settled(network.controller());
        control.create("identities", identities, i -> ControlPlane.identity(names.get(i)));
        report(setting, "memory.identity", network.controller(), before, identities);
    }

    private static void report(Setting setting, String name, RunningProcess process, double before, int count) {
        double each = (settled(process) - before) / count;
        setting.report().add(Figure.of(name, "KiB", each).above(0, "each object takes memory"));
    }
}
