package io.zitipekko.bench.tunnel;

import io.zitipekko.bench.Bench;
import io.zitipekko.bench.Setting;
import io.zitipekko.bench.process.Namespaces;
import io.zitipekko.bench.process.Nodes;
import io.zitipekko.bench.process.PeerNetwork;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tunneler to tunneler over two routers. Starts itself again in {@link Namespaces}, and measures only there.
 *
 * <pre>
 *   program -- tunnel proxy or run -- router-a ==== router-b -- tunnel host -- server
 * </pre>
 */
public final class TunnelBench implements Bench {
    /** The parts: rates through either client, many services with their look-ups, idle connections. */
    public static final String PARTS = "proxy, run, services, idle";

    public static boolean hasPart(String part) {
        return List.of(PARTS.split(", ")).contains(part);
    }

    private static boolean wants(Setting setting, String part) {
        return setting.parts().isEmpty() || setting.parts().contains(part);
    }

    /** The commands whose rates are measured. */
    private static List<String> clients(Setting setting) {
        return List.of("proxy", "run").stream()
                .filter(part -> wants(setting, part))
                .toList();
    }

    @Override
    public String name() {
        return "tunnel";
    }

    @Override
    public String description() {
        return "tunnelers: TCP, UDP, many services, look-ups, idle connections; needs namespaces, nft and iperf3";
    }

    @Override
    public List<String> figures(Setting setting) {
        List<String> names = Rates.figures(clients(setting), setting.peer().isPresent());
        if (wants(setting, "services")) {
            names.addAll(ManyServices.FIGURES);
        }
        if (wants(setting, "idle")) {
            names.addAll(IdleConnections.FIGURES);
        }
        return names;
    }

    @Override
    public void run(Setting setting) throws IOException, InterruptedException {
        if (!Namespaces.isInside()) {
            Namespaces.run(name(), setting);
            return;
        }
        Tunnelers.cacheNoLookUps();
        setting.progress().say("network: controller, router-a, router-b, tunnelers");
        try (Nodes nodes = Nodes.start(setting.launcher(), setting.folder().resolve("network"));
                Servers servers = new Servers(setting.launcher());
                Tunnelers ours = new Tunnelers(nodes, servers)) {
            if (!clients(setting).isEmpty()) {
                rates(setting, ours, servers);
            }
            if (wants(setting, "idle")) {
                IdleConnections.measure(setting, ours);
            }
            if (wants(setting, "services")) {
                ManyServices.measure(setting, ours);
            }
        }
    }

    private static void rates(Setting setting, Tunnelers ours, Servers servers) throws IOException {
        List<Route> routes = new ArrayList<>();
        for (String client : clients(setting)) {
            routes.add(client.equals("run") ? ours.run() : ours.proxy(client));
        }
        try (Nodes nodes = peer(setting, ours.nodes());
                Tunnelers theirs = nodes == null ? null : new Tunnelers(nodes, servers)) {
            new Rates(setting, servers, routes, theirs == null ? null : theirs.proxy(Rates.PEER)).measure();
        }
    }

    private static @Nullable Nodes peer(Setting setting, Nodes ours) {
        return setting.peer()
                .map(program -> {
                    setting.progress().say("network: the same of %s", program);
                    return PeerNetwork.start(program, ours, setting.folder().resolve("peer"));
                })
                .orElse(null);
    }
}
