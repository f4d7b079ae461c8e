package io.zitipekko.bench.versus;

import io.zitipekko.bench.Bench;
import io.zitipekko.bench.Setting;
import io.zitipekko.bench.footprint.Commands;
import io.zitipekko.bench.footprint.Footprint;
import io.zitipekko.bench.process.Launcher;
import io.zitipekko.bench.process.Namespaces;
import io.zitipekko.bench.process.Nodes;
import io.zitipekko.bench.process.PeerNetwork;
import io.zitipekko.bench.report.Rounds;
import io.zitipekko.bench.tunnel.Servers;
import io.zitipekko.bench.tunnel.Tunnelers;
import io.zitipekko.local.NetworkHome;
import io.zitipekko.transport.address.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * OpenZiti's program beside ours, with the same work in turns. Memory and commands are each product's own. All other
 * figures have OpenZiti's tunnelers on both networks, so only the nodes differ. Measures only in {@link Namespaces}.
 *
 * <pre>
 *   program -- ziti tunnel proxy -- router-a ==== router-b -- ziti tunnel host -- server
 * </pre>
 */
public final class VersusBench implements Bench {
    private static final String PREFIX = "versus.";
    private static final int MAX_RESTARTS = 3;
    /** Both networks together warm up for this multiple of {@code --warmup}. */
    private static final int WARMUPS = 5;
    /** The figures of scale are taken with this multiple of {@code --circuits}. */
    private static final int CROWD = 5;

    @Override
    public String name() {
        return "versus";
    }

    @Override
    public String description() {
        return "OpenZiti's program beside ours, in turns; needs --peer, namespaces and GNU time";
    }

    @Override
    public boolean needsPeer() {
        return true;
    }

    @Override
    public List<String> figures(Setting setting) {
        return Stream.of(Footprint.figures(Footprint.ROLES), Commands.FIGURES, Side.FIGURES, List.of(Failover.FIGURE))
                .flatMap(List::stream)
                .map(name -> PREFIX + name)
                .toList();
    }

    @Override
    public void run(Setting setting) throws IOException, InterruptedException {
        Commands.requireTime();
        if (!Namespaces.isInside()) {
            Namespaces.run(name(), setting);
            return;
        }
        Rounds ours = new Rounds();
        Rounds theirs = new Rounds();
        try {
            measure(setting, ours, theirs);
            failOver(setting, ours, theirs);
        } finally {
            // All at once, so that no progress line is in the table.
            ours.against(theirs, PREFIX).forEach(setting.report()::add);
        }
    }

    private static void measure(Setting setting, Rounds ours, Rounds theirs) throws IOException, InterruptedException {
        Path program = setting.peer().orElseThrow();
        setting.progress().say("network: controller, router-a, router-b, tunnelers");
        try (Servers servers = new Servers(setting.launcher());
                Nodes nodes = Nodes.start(setting.launcher(), setting.folder().resolve("network"));
                Tunnelers tunnelers = new Tunnelers(nodes, servers)) {
            Footprint.throughProxy(setting, servers, tunnelers, ours);
            // Only now, so that both are equally old when their memory is read.
            setting.progress().say("network: the same of %s", program);
            try (Nodes peer = PeerNetwork.start(program, nodes, setting.folder().resolve("peer"));
                    Tunnelers peerTunnelers = new Tunnelers(peer, servers)) {
                Footprint.throughProxy(setting, servers, peerTunnelers, theirs);

                setting.progress().say("versus: commands");
                Commands ourCommands = new Commands(nodes);
                Commands theirCommands = new Commands(peer);
                for (int i = 0; i < setting.sizes().rounds(); i++) {
                    ourCommands.round(ours);
                    theirCommands.round(theirs);
                }

                setting.progress().say("versus: OpenZiti's tunnelers on both networks, warm-up");
                takeTurns(
                        setting,
                        List.of(
                                new Side(setting, servers, tunnelers, peer.launcher(), ours),
                                new Side(setting, servers, peerTunnelers, peer.launcher(), theirs)));
            }
        }
    }

    private static void failOver(Setting setting, Rounds ours, Rounds theirs) throws IOException {
        int kills = setting.sizes().rounds();
        setting.progress().say("versus: three controllers of each, whose leader is killed %d times", kills);
        Failover.measure(setting.launcher(), cluster(setting, "cluster"), kills, ours);
        NetworkHome home = cluster(setting, "peer-cluster");
        Launcher peer = PeerNetwork.launcher(setting.peer().orElseThrow(), setting.launcher(), home.folder());
        Failover.measure(peer, home, kills, theirs);
    }

    private static NetworkHome cluster(Setting setting, String folder) {
        int port = FreePorts.neighbors(NetworkHome.ports(Failover.CONTROLLERS, 1));
        return new NetworkHome(setting.folder().resolve(folder), port, 1, port, Failover.CONTROLLERS);
    }

    private static void takeTurns(Setting setting, List<Side> sides) {
        long began = System.nanoTime();
        int warmups = 0;
        do {
            sides.forEach(Side::warmUp);
            warmups++;
        } while (System.nanoTime() - began < WARMUPS * setting.sizes().warmup().toNanos());
        setting.progress().say("versus: warm rounds, after %d of warm-up", warmups);
        for (int i = 0; i < setting.sizes().rounds(); i++) {
            sides.forEach(Side::warmTurn);
        }
        int circuits = CROWD * setting.sizes().circuits();
        setting.progress().say("versus: %d open circuits", circuits);
        sides.forEach(side -> side.crowdedTurn(circuits));
        for (int i = 0; i < Math.min(MAX_RESTARTS, setting.sizes().rounds()); i++) {
            setting.progress().say("versus: restart of all nodes, round %d", i + 1);
            sides.forEach(Side::coldTurn);
        }
    }
}
