package io.zitipekko.bench.sdk;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.zitipekko.bench.Bench;
import io.zitipekko.bench.BenchException;
import io.zitipekko.bench.Setting;
import io.zitipekko.bench.Sizes;
import io.zitipekko.bench.process.Launcher;
import io.zitipekko.bench.process.Nodes;
import io.zitipekko.bench.process.RunningProcess;
import io.zitipekko.bench.report.Rounds;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** An echo through each interface. Both ends run in one new JVM without options, as an application's would, and share a router. */
public final class SdkBench implements Bench {
    private static final String PEER = "openziti";
    private static final String TLS = "tls";
    private static final List<String> PATHS = List.of("routed", "direct");

    @Override
    public String name() {
        return "sdk";
    }

    @Override
    public String description() {
        return "small requests and bulk data through each interface of the SDK, beside OpenZiti's Java SDK and plain TLS";
    }

    private static List<String> rows() {
        return Stream.concat(
                        Stream.of(TLS, PEER),
                        PATHS.stream()
                                .flatMap(path ->
                                        SdkApplication.INTERFACES.stream().map(each -> path + "." + each)))
                .toList();
    }

    @Override
    public List<String> figures(Setting setting) {
        return rows().stream()
                .flatMap(row -> Stream.of("sdk." + row + ".small", "sdk." + row + ".bulk"))
                .toList();
    }

    @Override
    public void run(Setting setting) throws IOException {
        try (Nodes nodes = Nodes.start(setting.launcher(), setting.folder().resolve("sdk"))) {
            nodes.setup().enrollIdentity("application", Nodes.CLIENTS);
            nodes.setup().enrollIdentity("service", Nodes.CLIENTS, "applications");
            nodes.setup()
                    .createPolicy(
                            "service-policies", "applications", "Bind", List.of("#applications"), List.of("#all"));
            for (String row : rows()) {
                setting.progress().say("sdk.%s", row);
                nodes.setup().turnDirectPaths(row.startsWith("direct"));
                nodes.setup().createService(row, true, Nodes.DIALED);
                nodes.settle();
                measure(setting, row, command(setting, nodes, row));
            }
        }
    }

    private static List<String> command(Setting setting, Nodes nodes, String row) {
        Path driver = setting.launcher().script().resolveSibling("tests/java-sdk-driver/target");
        List<String> words = new ArrayList<>(List.of("--enable-native-access=ALL-UNNAMED", "-cp"));
        words.addAll(
                row.equals(PEER)
                        ? List.of(
                                driver.resolve("classes") + File.pathSeparator + driver.resolve("sdk") + File.separator
                                        + "*",
                                "--add-opens=java.base/java.net=ALL-UNNAMED",
                                "io.zitipekko.interop.driver.JavaSdkDriver",
                                "measure")
                        : List.of(
                                System.getProperty("java.class.path"),
                                SdkApplication.class.getName(),
                                row.replaceFirst(".*\\.", "")));
        Sizes sizes = setting.sizes();
        words.addAll(List.of(
                nodes.home().identityFile("application").toString(),
                nodes.home().identityFile("service").toString(),
                row,
                sizes.warmup().toString(),
                sizes.round().toString(),
                Integer.toString(sizes.rounds())));
        return words;
    }

    private static void measure(Setting setting, String row, List<String> command) throws IOException {
        Launcher java = new Launcher(
                Path.of(System.getProperty("java.home"), "bin", "java"),
                setting.launcher().logs(),
                Map.of());
        Rounds rounds = new Rounds();
        try (RunningProcess application = java.startPiped("sdk." + row, command.toArray(String[]::new));
                BufferedReader lines = application.process().inputReader(UTF_8)) {
            for (String line : lines.lines().toList()) {
                String[] words = line.split(" ");
                if (words[0].equals("@rates")) {
                    rounds.add("sdk." + row + ".small", "1/s", Double.parseDouble(words[1]));
                    rounds.add("sdk." + row + ".bulk", "MB/s", Double.parseDouble(words[2]));
                } else if (words[0].equals("@failed")) {
                    throw new BenchException("sdk." + row + ": " + line);
                }
            }
            application.awaitSuccess();
        }
        rounds.figures().forEach(setting.report()::add);
    }
}
