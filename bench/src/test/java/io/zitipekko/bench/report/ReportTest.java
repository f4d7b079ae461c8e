package io.zitipekko.bench.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReportTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    private Report report(boolean json, Map<String, Double> earlier) {
        return new Report(new PrintStream(out, true, StandardCharsets.UTF_8), json, earlier);
    }

    private String printed() {
        return out.toString(StandardCharsets.UTF_8);
    }

    @Test
    void takesOverTheFiguresAndFailuresOfAnotherProcess() throws IOException {
        Report inside = report(true, Map.of());
        inside.add(Figure.of("cpu", "us", List.of(3.0, 1.0, 8.0)).withFloor(2).withProcesses(Map.of("host", 1.5)));
        inside.add(Figure.of("versus.rtt", "ms", 0.5).withPeer(List.of(1.0, 2.0)));
        inside.missing("rate", "no data has arrived");
        String lines = printed();
        out.reset();

        Report outside = report(true, Map.of());
        for (String line : lines.lines().toList()) {
            outside.addLine(line);
        }

        assertThat(printed()).isEqualTo(lines);
        assertThat(outside.complete()).isFalse();
    }

    @Test
    void writesOneJsonObjectForEachFigure() throws IOException {
        report(true, Map.of())
                .add(Figure.of("rtt.64.p50", "ms", List.of(0.5, 0.25, 0.75)).withFloor(0.25));

        JsonNode line = new ObjectMapper().readTree(printed());
        assertThat(line.path("name").asText()).isEqualTo("rtt.64.p50");
        assertThat(line.path("unit").asText()).isEqualTo("ms");
        assertThat(line.path("median").asDouble()).isEqualTo(0.5);
        assertThat(line.path("min").asDouble()).isEqualTo(0.25);
        assertThat(line.path("max").asDouble()).isEqualTo(0.75);
        assertThat(line.path("runs").asInt()).isEqualTo(3);
        assertThat(line.path("floor").asDouble()).isEqualTo(0.25);
        assertThat(line.path("ratio").asDouble()).isEqualTo(2.0);
    }

    @Test
    void printsOneTableAgainstOpenZitiWithItsLosses() {
        Rounds ours = new Rounds();
        Rounds theirs = new Rounds();
        List.of(90.0, 60.0, 75.0).forEach(sample -> ours.add("rate", "MB/s", sample));
        List.of(10.0, 50.0, 55.0).forEach(sample -> theirs.add("rate", "MB/s", sample));
        ours.add("memory", "MiB", 160);
        theirs.add("memory", "MiB", 80);
        ours.add("rtt", "ms", 1.02);
        theirs.add("rtt", "ms", 1);
        ours.add("cpu", "ms", 1);
        theirs.add("cpu", "ms", 0);
        ours.add("only-ours", "s", 1);

        ours.against(theirs, "versus.").forEach(report(false, Map.of())::add);

        assertThat(printed().replaceAll(" +", " ").lines())
                .containsExactly(
                        "figure unit OpenZiti ziti-pekko ratio",
                        "versus.rate MB/s 50.0 75.0 1.500 better",
                        "versus.memory MiB 80.0 160 2.000 WORSE",
                        "versus.rtt ms 1.000 1.020 1.020",
                        "versus.cpu ms 0.000 1.000 -");
    }

    @Test
    void writesOpenZitisFigureIntoTheSameJsonObject() throws IOException {
        report(true, Map.of()).add(Figure.of("versus.rtt", "ms", 0.5).withPeer(List.of(1.0, 9.0, 2.0)));

        JsonNode line = new ObjectMapper().readTree(printed());
        assertThat(line.path("peer").asDouble()).isEqualTo(2.0);
        assertThat(line.path("peerSamples")).hasSize(3);
        assertThat(line.path("ratio").asDouble()).isEqualTo(0.25);
    }

    @Test
    void comparesWithASavedReport(@TempDir Path folder) {
        Path file = folder.resolve("before.json");
        Report before = report(false, Map.of());
        before.add(Figure.of("dial.8.rate", "/s", 400));
        before.add(Figure.of("dial.8.cpu", "ms", 4));
        before.save(file);
        out.reset();

        Report after = report(false, Report.readMedians(file));
        after.add(Figure.of("dial.8.rate", "/s", 800));
        after.add(Figure.of("dial.8.cpu", "ms", 5));

        assertThat(printed()).contains("was 400: +100 % better").contains("was 4.000: +25 % WORSE");
    }

    @Test
    void refusesToCompareWithAFileWithoutFigures(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("other.json"), "{}\n");

        assertThatThrownBy(() -> Report.readMedians(file))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("contains no figures");
    }

    @Test
    void aMissingFigureMakesTheReportIncomplete() {
        Report report = report(false, Map.of());

        report.missing("bind.rate", "the host is gone");

        assertThat(report.complete()).isFalse();
        assertThat(printed()).contains("bind.rate").contains("could not be measured: the host is gone");
    }
}
