package io.zitipekko.bench.history;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.actors.controller.history.store.HistoryFile;
import io.zitipekko.actors.controller.settings.HistorySettings;
import io.zitipekko.bench.Bench;
import io.zitipekko.bench.BenchException;
import io.zitipekko.bench.Setting;
import io.zitipekko.bench.control.ApiConnection;
import io.zitipekko.bench.control.ControlPlane;
import io.zitipekko.bench.process.Agent;
import io.zitipekko.bench.process.BenchNetwork;
import io.zitipekko.bench.process.CpuMeter;
import io.zitipekko.bench.process.Nodes;
import io.zitipekko.bench.report.Figure;
import io.zitipekko.bench.report.Rounds;
import io.zitipekko.bench.report.Warmup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * What the history costs. The part {@code dial} lets two networks take turns, one with and one without it. The part
 * {@code file} gives a controller with a heap of 256 MiB ten million records, and reads whole weeks through its API.
 */
public final class HistoryBench implements Bench {
    public static final String PARTS = "dial, file";

    private static final int RECORDS = 10_000_000;
    private static final int QUICK_RECORDS = 50_000;
    private static final int MAX_GIB = 4;
    private static final int DIALERS = 8;
    private static final String ON = "  enabled: true\n";

    @Override
    public String name() {
        return "history";
    }

    @Override
    public String description() {
        return "the history: CPU time per dial, disk per record, and a week out of ten million records";
    }

    @Override
    public List<String> figures(Setting setting) {
        return Stream.of(
                        "history.dial.off",
                        "history.dial.on",
                        "history.dial.ratio",
                        "history.file.record",
                        "history.file.cpu",
                        "history.file.service",
                        "history.file.person",
                        "history.file.unused")
                .filter(figure -> wants(setting, figure.split("\\.", -1)[1]))
                .toList();
    }

    public static boolean hasPart(String part) {
        return List.of(PARTS.split(", ")).contains(part);
    }

    private static boolean wants(Setting setting, String part) {
        return setting.parts().isEmpty() || setting.parts().contains(part);
    }

    @Override
    public void run(Setting setting) throws Exception {
        if (wants(setting, "dial")) {
            dials(setting);
        }
        if (wants(setting, "file")) {
            file(setting);
        }
    }

    private static void dials(Setting setting) throws IOException {
        try (BenchNetwork on =
                        BenchNetwork.start(setting.launcher(), setting.folder().resolve("history-on"), 0);
                BenchNetwork off = BenchNetwork.startWithoutHistory(
                        setting.launcher(), setting.folder().resolve("history-off"))) {
            setting.progress().say("history.dial: warm-up");
            // In turns, so that neither JVM has compiled more than the other.
            Warmup.untilSteady(
                    setting.sizes().warmup(), "ms", () -> cpuPerDial(setting, off) + cpuPerDial(setting, on));
            Rounds rounds = new Rounds();
            double allWithout = 0;
            double allWith = 0;
            for (int i = 0; i < setting.sizes().rounds(); i++) {
                double without = cpuPerDial(setting, off);
                double with = cpuPerDial(setting, on);
                rounds.add("history.dial.off", "ms", without);
                rounds.add("history.dial.on", "ms", with);
                allWithout += without;
                allWith += with;
            }
            rounds.figures().forEach(setting.report()::add);
            // Of the sums, because a garbage collection falls into one round and belongs to all.
            setting.report().add(Figure.of("history.dial.ratio", "x", allWith / allWithout));
        }
    }

    private static double cpuPerDial(Setting setting, BenchNetwork network) {
        CpuMeter cpu = CpuMeter.start(network.controller());
        JsonNode dialed = network.client()
                .call(
                        "dial",
                        Agent.arguments()
                                .put("service", BenchNetwork.ENCRYPTED)
                                .put("dialers", DIALERS)
                                .put("millis", setting.sizes().round().toMillis()));
        // The last commit comes half a second after the last dial.
        LockSupport.parkNanos(Duration.ofMillis(700).toNanos());
        return cpu.spentMillis().getOrDefault("controller", 0.0) / Agent.millis(dialed).length;
    }

    private static void file(Setting setting) throws Exception {
        int records = setting.sizes().quick() ? QUICK_RECORDS : RECORDS;
        setting.progress().say("history.file: writing %,d records", records);
        Path folder = Files.createDirectories(setting.folder().resolve("history-file"));
        Path file = folder.resolve(HistoryFile.NAME);
        Company.write(file, records, Instant.now(), setting.seed());
        setting.report().add(Figure.of("history.file.record", "B", (double) Files.size(file) / records));
        Rounds rounds = new Rounds();
        try (RecordCost cost = new RecordCost(folder, (long) MAX_GIB << 30)) {
            int commits = setting.sizes().quick() ? 1 : 20;
            setting.warmUpAgain("ms", () -> cost.millisPerConnection(commits));
            for (int i = 0; i < setting.sizes().rounds(); i++) {
                rounds.add("history.file.cpu", "ms", cost.millisPerConnection(commits));
            }
        }
        weeks(setting, file, records, rounds);
        rounds.figures().forEach(setting.report()::add);
    }

    /** Each round asks for another service and person, and none is a warm-up: people ask seldom. */
    private static void weeks(Setting setting, Path file, int records, Rounds rounds) throws IOException {
        try (Nodes nodes = Nodes.start(
                setting.launcher().withOption("controller", "-Xmx256m"),
                setting.folder().resolve("history-reading"))) {
            nodes.controller().close();
            Path config = nodes.home().controllerFile();
            Files.writeString(config, Files.readString(config).replace(ON, ON + "  maxSize: " + MAX_GIB + "GiB\n"));
            Path own = nodes.home().folder().resolve("controller").resolve(HistorySettings.FOLDER);
            Files.move(own, own.resolveSibling("history.empty"));
            Files.move(file.getParent(), own);
            nodes.restart();
            CpuMeter.awaitIdle(nodes.processes());
            try (ApiConnection admin = new ControlPlane(setting, nodes).admin()) {
                for (int i = 0; i < setting.sizes().rounds(); i++) {
                    String service = "service=" + Company.service(i).name();
                    String person = "person=" + Company.person(i).name();
                    rounds.add("history.file.service", "ms", week(setting, admin, service, records / Company.SERVICES));
                    rounds.add("history.file.person", "ms", week(setting, admin, person, records / Company.PEOPLE));
                    rounds.add("history.file.unused", "ms", unused(admin));
                }
            }
        }
    }

    /** It reads the use of all services, of which a plan reads a part. */
    private static double unused(ApiConnection admin) {
        long began = System.nanoTime();
        JsonNode report = admin.get(ApiConnection.MANAGEMENT + "network/unused?seconds="
                + Duration.ofDays(28).toSeconds());
        if (!report.path("text").asText().endsWith(" 28 days")) {
            throw new BenchException("'unused' has not read the history: " + report.path("notes"));
        }
        return (System.nanoTime() - began) / 1e6;
    }

    /** @param all about its records in the whole file */
    private static double week(Setting setting, ApiConnection admin, String whose, int all) {
        String path = ApiConnection.MANAGEMENT + "history?limit=500&" + whose + "&since="
                + Instant.now().minus(Duration.ofDays(7));
        long began = System.nanoTime();
        JsonNode page = admin.get(path);
        int found = page.path("records").size();
        while (page.hasNonNull("next")) {
            page = admin.get(path + "&cursor=" + page.path("next").asText());
            found += page.path("records").size();
        }
        double millis = (System.nanoTime() - began) / 1e6;
        if (found < all / 20) {
            throw new BenchException(
                    "the week of " + whose + " has " + found + " records (expected: about " + all / 4 + ")");
        }
        setting.progress().say("%s: %,d records in %.0f ms", whose, found, millis);
        return millis;
    }
}
