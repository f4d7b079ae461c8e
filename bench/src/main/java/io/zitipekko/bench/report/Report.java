package io.zitipekko.bench.report;

import static io.zitipekko.bodies.json.SharedMapper.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.transport.text.Cause;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;

/** Collects the figures of a run and its failures. Prints figures as they arrive. Not thread-safe. */
public final class Report {
    private static final String ROW = "%-36s %-8s %10s %10s %10s %5s %10s %6s";
    private static final String PEER_ROW = "%-36s %-8s %10s %10s %6s";
    /** A smaller difference is noise. */
    private static final double NOISE = 0.05;

    private final PrintStream out;
    private final boolean json;
    private final Map<String, Figure> figures = new LinkedHashMap<>();
    private final Map<String, String> missing = new LinkedHashMap<>();
    private final Map<String, Double> earlier;
    private String lastHeader = "";

    /**
     * @param json whether to print one object per line instead of the table
     * @param earlier medians of an earlier run by name; empty for no comparison
     */
    public Report(PrintStream out, boolean json, Map<String, Double> earlier) {
        this.out = out;
        this.json = json;
        this.earlier = Map.copyOf(earlier);
    }

    public void add(Figure figure) {
        figures.put(figure.name(), figure);
        if (!json && !header(figure).equals(lastHeader)) {
            lastHeader = header(figure);
            out.println(lastHeader);
        }
        out.println(json ? line(figure) : row(figure));
        out.flush();
    }

    /** Records that a figure could not be measured. */
    public void missing(String name, String why) {
        missing.put(name, why);
        if (json) {
            out.println(JSON.createObjectNode().put("name", name).put("error", why));
        } else {
            out.printf("%-36s could not be measured: %s%n", name, why);
        }
        out.flush();
    }

    /** Adds the figure or the failure of a JSON line that another process has printed. */
    public void addLine(String text) throws IOException {
        JsonNode line = JSON.readTree(text);
        String name = line.path("name").asText();
        if (line.has("error")) {
            missing(name, line.path("error").asText());
            return;
        }
        Map<String, Double> parts = new TreeMap<>();
        line.path("processes")
                .properties()
                .forEach(part -> parts.put(part.getKey(), part.getValue().asDouble()));
        Figure figure = Figure.of(name, line.path("unit").asText(), numbers(line.path("samples")))
                .withProcesses(parts)
                .withPeer(numbers(line.path("peerSamples")));
        add(line.hasNonNull("floor") ? figure.withFloor(line.path("floor").asDouble()) : figure);
    }

    private static List<Double> numbers(JsonNode array) {
        List<Double> numbers = new ArrayList<>();
        array.forEach(number -> numbers.add(number.asDouble()));
        return numbers;
    }

    /** Whether the figure or its failure is recorded. */
    public boolean has(String name) {
        return figures.containsKey(name) || missing.containsKey(name);
    }

    /** Whether every figure was measured. */
    public boolean complete() {
        return missing.isEmpty();
    }

    /** Writes the file for {@code --compare}. */
    public void save(Path file) {
        try {
            List<String> lines = new ArrayList<>();
            figures.values().forEach(figure -> lines.add(line(figure)));
            Files.write(file, lines);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file + ": " + Cause.text(e), e);
        }
    }

    /**
     * Reads the medians from a file of JSON lines.
     *
     * @throws IllegalArgumentException when the file has another format
     */
    public static Map<String, Double> readMedians(Path file) {
        Map<String, Double> medians = new TreeMap<>();
        try {
            for (String line : Files.readAllLines(file)) {
                var figure = JSON.readTree(line);
                if (figure != null && figure.has("name") && figure.has("median")) {
                    medians.put(
                            figure.path("name").asText(), figure.path("median").asDouble());
                }
            }
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "cannot compare with " + file + ": " + Cause.text(e) + " (expected: the output of --json)", e);
        }
        if (medians.isEmpty()) {
            throw new IllegalArgumentException(file + " contains no figures (expected: the output of --json)");
        }
        return medians;
    }

    private static String header(Figure f) {
        return f.peer().isPresent()
                ? String.format(PEER_ROW, "figure", "unit", "OpenZiti", "ziti-pekko", "ratio")
                : String.format(ROW, "figure", "unit", "median", "min", "max", "runs", "floor", "ratio");
    }

    private String row(Figure f) {
        StringBuilder row = new StringBuilder();
        if (f.peer().isPresent()) {
            row.append(String.format(
                    PEER_ROW, f.name(), f.unit(), number(f.peer()), number(f.median()), number(f.ratio())));
            row.append(verdict(f, f.ratio().orElse(1)));
        } else {
            row.append(String.format(
                    Locale.ROOT,
                    ROW,
                    f.name(),
                    f.unit(),
                    number(f.median()),
                    number(f.min()),
                    number(f.max()),
                    f.runs().size(),
                    number(f.floor()),
                    number(f.ratio())));
        }
        Double before = earlier.get(f.name());
        if (before != null && before != 0) {
            double multiple = f.median() / before;
            row.append(String.format(
                    Locale.ROOT, "  was %s: %+.0f %%%s", number(before), 100 * (multiple - 1), verdict(f, multiple)));
        }
        if (!f.processes().isEmpty()) {
            row.append("  ");
            new TreeMap<>(f.processes())
                    .forEach((process, part) ->
                            row.append(' ').append(process).append(' ').append(number(part)));
        }
        return row.toString();
    }

    /** Whether the figure is better than another one, of which it is this multiple. */
    private static String verdict(Figure f, double multiple) {
        if (Math.abs(multiple - 1) < NOISE) {
            return "";
        }
        return f.largerIsBetter() == multiple > 1 ? " better" : " WORSE";
    }

    private static String line(Figure f) {
        ObjectNode line = JSON.createObjectNode()
                .put("name", f.name())
                .put("unit", f.unit())
                .put("median", rounded(f.median()))
                .put("min", rounded(f.min()))
                .put("max", rounded(f.max()))
                .put("runs", f.runs().size());
        f.runs().forEach(line.putArray("samples")::add);
        f.floor().ifPresentOrElse(floor -> line.put("floor", rounded(floor)), () -> line.putNull("floor"));
        f.peer()
                .ifPresent(peer ->
                        f.peerRuns().forEach(line.put("peer", rounded(peer)).putArray("peerSamples")::add));
        f.ratio().ifPresentOrElse(ratio -> line.put("ratio", rounded(ratio)), () -> line.putNull("ratio"));
        if (!f.processes().isEmpty()) {
            ObjectNode processes = line.putObject("processes");
            new TreeMap<>(f.processes()).forEach((process, part) -> processes.put(process, rounded(part)));
        }
        return line.toString();
    }

    private static String number(OptionalDouble value) {
        return value.isPresent() ? number(value.getAsDouble()) : "-";
    }

    private static String number(double value) {
        double size = Math.abs(value);
        return String.format(Locale.ROOT, size >= 100 ? "%.0f" : size >= 10 ? "%.1f" : "%.3f", value);
    }

    private static double rounded(double value) {
        return Double.parseDouble(String.format(Locale.ROOT, "%.5g", value));
    }
}
