package io.zitipekko.bench.footprint;

import io.zitipekko.bench.Bench;
import io.zitipekko.bench.BenchException;
import io.zitipekko.bench.Setting;
import io.zitipekko.bench.process.Namespaces;
import io.zitipekko.bench.process.Nodes;
import io.zitipekko.bench.report.Rounds;
import io.zitipekko.bench.tunnel.Servers;
import io.zitipekko.bench.tunnel.Tunnelers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The resident memory of nodes and tunnelers. Without {@link Namespaces} it leaves out {@code tunnel run}. */
public final class FootprintBench implements Bench {
    @Override
    public String name() {
        return "footprint";
    }

    @Override
    public String description() {
        return "resident memory of controller, router and tunnelers: idle, after traffic, and the peak";
    }

    @Override
    public List<String> figures(Setting setting) {
        List<String> roles = new ArrayList<>(Footprint.ROLES);
        if (Namespaces.areAllowed()) {
            roles.addAll(Footprint.RUN);
            return Stream.concat(Footprint.figures(roles).stream(), Commands.BESIDE_TUNNELER.stream())
                    .toList();
        }
        return Footprint.figures(roles);
    }

    @Override
    public void run(Setting setting) throws IOException, InterruptedException {
        if (!System.getProperty("os.name").equals("Linux")) {
            throw new BenchException("resident memory cannot be read (expected: Linux)");
        }
        if (Namespaces.isInside()) {
            Commands.requireTime();
            Tunnelers.cacheNoLookUps();
        } else if (Namespaces.areAllowed()) {
            Namespaces.run(name(), setting);
            return;
        } else {
            setting.progress().say("footprint: WITHOUT 'tunnel run': no network and mount namespace can be made here");
        }
        Rounds rounds = new Rounds();
        try (Servers servers = new Servers(setting.launcher());
                Nodes nodes = Nodes.start(setting.launcher(), setting.folder().resolve(name()));
                Tunnelers tunnelers = new Tunnelers(nodes, servers)) {
            Footprint.throughProxy(setting, servers, tunnelers, rounds);
            if (Namespaces.isInside()) {
                Footprint.throughRun(setting, servers, tunnelers, rounds);
            }
        } finally {
            rounds.figures().forEach(setting.report()::add);
        }
    }
}
