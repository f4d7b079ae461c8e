package io.zitipekko.command;

import io.zitipekko.terminal.CommandFailure;
import io.zitipekko.terminal.Launcher;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;

/**
 * Shows {@code bench} in the list of commands. The script {@code ziti-pekko} starts the bench itself as a separate program, because its libraries
 * would slow the other commands.
 */
@Command(
        name = "bench",
        modelTransformer = BenchCommand.HiddenInPackages.class,
        description = "Run performance benchmarks on this machine.",
        footer = {"", "The first run builds the benchmarks. After that, this help also lists their options."})
public final class BenchCommand implements Runnable {
    public static final String BENCHES =
            "startup, cli, footprint, throughput, rtt, dial, sdk, login, memory, bind, write, list, revocation,"
                    + " crowd, restart, scale, slow-reader, fleet, people, grants, delay, paths, sessions, office,"
                    + " distance, tunnel, gateway, versus, cluster, faults, soak (default: all)";

    @Parameters(arity = "0..*", paramLabel = "BENCH", description = "Benchmarks to run: " + BENCHES + ".")
    List<String> names = List.of();

    @Override
    public void run() {
        throw new CommandFailure("the benchmarks need a source tree: run ./ziti-pekko bench there");
    }

    /** No package has the bench, so their help, manual pages and completions leave it out. */
    static final class HiddenInPackages implements IModelTransformer {
        @Override
        public CommandSpec transform(CommandSpec bench) {
            bench.usageMessage().hidden(Launcher.packaged().isPresent());
            return bench;
        }
    }
}
