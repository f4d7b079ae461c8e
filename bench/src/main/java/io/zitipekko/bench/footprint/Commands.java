package io.zitipekko.bench.footprint;

import io.zitipekko.bench.BenchException;
import io.zitipekko.bench.process.Launcher;
import io.zitipekko.bench.process.Nodes;
import io.zitipekko.bench.process.RunningProcess;
import io.zitipekko.bench.report.Rounds;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Times short commands of a network's program, with a login of their own. GNU time reads their usage: Linux would count
 * this JVM's memory in the peak of a process that it starts itself.
 */
public final class Commands {
    public static final List<String> FIGURES = figures("cli.help", "cli.version", "cli.list");

    static final List<String> BESIDE_TUNNELER = figures("footprint.connect", "footprint.status");

    private static final Path TIME = Path.of("/usr/bin/time");
    private static final String ROLE = "cli";

    private final Nodes nodes;
    private final Launcher launcher;
    private final Path usageFile;

    /** What GNU time reports in {@link #FORMAT}. */
    record Usage(double cpuSeconds, double peakMib) {
        static final String FORMAT = "%U %S %M";
        private static final Pattern LINE = Pattern.compile("(\\d+\\.\\d+) (\\d+\\.\\d+) (\\d+)");

        static Usage parse(String text) {
            Matcher line = LINE.matcher(text.strip());
            if (!line.matches()) {
                throw new BenchException(
                        TIME + " reported '" + text.strip() + "' (expected: GNU time's " + FORMAT + ")");
            }
            return new Usage(
                    Double.parseDouble(line.group(1)) + Double.parseDouble(line.group(2)),
                    Long.parseLong(line.group(3)) / 1024.0);
        }
    }

    private static List<String> figures(String... commands) {
        return Stream.of(commands)
                .flatMap(name -> Stream.of(name, name + ".cpu", name + ".peak"))
                .toList();
    }

    /** Logs in, and runs each command once, so that its files are in the page cache. */
    public Commands(Nodes nodes) throws IOException {
        this(nodes, ROLE);
        run(
                "edge",
                "login",
                nodes.home().apiAddress(),
                "-u",
                Nodes.USER,
                "-p",
                nodes.password(),
                "--ca",
                nodes.home().authorities().toString());
        round(new Rounds());
    }

    /** Without a login. */
    Commands(Nodes nodes, String folder) throws IOException {
        this.nodes = nodes;
        Path home = Files.createDirectories(nodes.home().folder().resolve(folder));
        usageFile = home.resolve("usage");
        launcher = nodes.launcher()
                .with(Map.of("HOME", home.toString(), "ZITI_CONFIG_DIR", home.toString()))
                .within(List.of(TIME.toString(), "-f", Usage.FORMAT, "-o", usageFile.toString()), ROLE);
    }

    /** @throws BenchException when commands cannot be timed on this machine */
    public static void requireTime() {
        if (!System.getProperty("os.name").equals("Linux") || !Files.isExecutable(TIME)) {
            throw new BenchException(
                    "commands cannot be timed (expected: Linux with " + TIME + "; install the package 'time')");
        }
    }

    /** Adds a sample to each of the {@link #FIGURES}. */
    public void round(Rounds rounds) throws IOException {
        measure(rounds, "cli.help", "--help");
        measure(rounds, "cli.version", "version");
        measure(rounds, "cli.list", "edge", "list", "services");
        // A controller that still compiles would slow down the next command.
        nodes.settle();
    }

    /** Adds a sample to each of {@link #BESIDE_TUNNELER}. The CPU time of {@code status} includes the tunneler's. */
    void roundBeside(RunningProcess tunneler, InetSocketAddress echo, Rounds rounds) throws IOException {
        measure(rounds, "footprint.connect", "connect", echo.getHostString(), Integer.toString(echo.getPort()));
        double before = tunneler.cpuMillis();
        measure(rounds, "footprint.status", () -> (tunneler.cpuMillis() - before) / 1e3, "status");
    }

    private void measure(Rounds rounds, String name, String... command) throws IOException {
        measure(rounds, name, () -> 0, command);
    }

    private void measure(Rounds rounds, String name, DoubleSupplier otherSeconds, String... command)
            throws IOException {
        long began = System.nanoTime();
        run(command);
        rounds.add(name, "s", (System.nanoTime() - began) / 1e9);
        Usage usage = Usage.parse(Files.readString(usageFile));
        rounds.add(name + ".cpu", "s", usage.cpuSeconds() + otherSeconds.getAsDouble());
        rounds.add(name + ".peak", "MiB", usage.peakMib());
    }

    private void run(String... command) throws IOException {
        try (RunningProcess process = launcher.start(ROLE, command)) {
            process.process().getOutputStream().close();
            process.awaitSuccess();
        }
    }
}
