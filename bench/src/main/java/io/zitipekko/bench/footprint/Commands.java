package io.zitipekko.bench.footprint;

import io.zitipekko.bench.BenchException;
import io.zitipekko.bench.process.Launcher;
import io.zitipekko.bench.process.Nodes;
import io.zitipekko.bench.process.RunningProcess;
import io.zitipekko.bench.report.Rounds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Times short commands of a network's program, with a login of their own. GNU time reads their usage: Linux would count
 * this JVM's memory in the peak of a process that it starts itself.
 */
public final class Commands {
    public static final List<String> FIGURES =
            List.of("cli.help", "cli.help.cpu", "cli.help.peak", "cli.list", "cli.list.cpu", "cli.list.peak");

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

    /** Logs in, and runs each command once, so that its files are in the page cache. */
    public Commands(Nodes nodes) throws IOException {
        this.nodes = nodes;
        Path home = Files.createDirectories(nodes.home().folder().resolve(ROLE));
        usageFile = home.resolve("usage");
        launcher = nodes.launcher()
                .with(Map.of("HOME", home.toString(), "ZITI_CONFIG_DIR", home.toString()))
                .within(List.of(TIME.toString(), "-f", Usage.FORMAT, "-o", usageFile.toString()), ROLE);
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
        measure(rounds, "cli.list", "edge", "list", "services");
        // A controller that still compiles would slow down the next command.
        nodes.settle();
    }

    private void measure(Rounds rounds, String name, String... command) throws IOException {
        long began = System.nanoTime();
        run(command);
        rounds.add(name, "s", (System.nanoTime() - began) / 1e9);
        Usage usage = Usage.parse(Files.readString(usageFile));
        rounds.add(name + ".cpu", "s", usage.cpuSeconds());
        rounds.add(name + ".peak", "MiB", usage.peakMib());
    }

    private void run(String... command) {
        try (RunningProcess process = launcher.start(ROLE, command)) {
            process.awaitSuccess();
        }
    }
}
