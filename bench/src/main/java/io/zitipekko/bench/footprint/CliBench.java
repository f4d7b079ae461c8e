package io.zitipekko.bench.footprint;

import io.zitipekko.bench.Bench;
import io.zitipekko.bench.Setting;
import io.zitipekko.bench.process.Nodes;
import io.zitipekko.bench.report.Rounds;
import java.io.IOException;
import java.util.List;

/** Short commands. They have a network of their own, because other benches add services to the shared one. */
public final class CliBench implements Bench {
    private static final int SERVICES = 4;

    @Override
    public String name() {
        return "cli";
    }

    @Override
    public String description() {
        return "wall time, CPU time and peak memory of '--help', 'version' and 'edge list services'; needs GNU time";
    }

    @Override
    public List<String> figures(Setting setting) {
        return Commands.FIGURES;
    }

    @Override
    public void run(Setting setting) throws IOException {
        Commands.requireTime();
        try (Nodes nodes = Nodes.start(setting.launcher(), setting.folder().resolve(name()))) {
            for (int i = 0; i < SERVICES; i++) {
                nodes.setup().createService("service-" + i, true, Nodes.DIALED);
            }
            Commands commands = new Commands(nodes);
            Rounds rounds = new Rounds();
            for (int i = 0; i < setting.sizes().rounds(); i++) {
                commands.round(rounds);
            }
            rounds.figures().forEach(setting.report()::add);
        }
    }
}
