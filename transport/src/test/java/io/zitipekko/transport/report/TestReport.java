package io.zitipekko.transport.report;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Ends Maven's output with the count of all tests, and with each failure. Other modules go on after a failure, and Maven
 * ends with advice of its own, so only the exit of its JVM comes late enough. The POM of this module runs this class in
 * that JVM as a task of Ant, with only the JDK beside it. It only reports: Surefire and Failsafe fail the build.
 */
public final class TestReport {
    static final String FOLDER = "target/test-logs";
    /** Has a line for each run of JUnit: its passed, failed and skipped tests. */
    static final String COUNTS = "counts.txt";
    /** The ending of the files with failures. */
    static final String FAILURES = ".failures";

    static final String FAILED = "FAILED: ";

    private Path folder = Path.of(FOLDER);

    public void setRoot(String root) {
        folder = Path.of(root, FOLDER);
    }

    /** Deletes the files of the last run. */
    public void execute() throws IOException {
        if (Files.exists(folder)) {
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
        Runtime.getRuntime().addShutdownHook(new Thread(() -> System.out.print(text(folder)), "test-report"));
    }

    /** Empty if no test has run. */
    static String text(Path folder) {
        if (!Files.exists(folder)) {
            return "";
        }
        try (Stream<Path> files = Files.walk(folder)) {
            StringBuilder text = new StringBuilder("\n");
            if (Files.exists(folder.resolve(COUNTS))) {
                List<String> counts = Files.readAllLines(folder.resolve(COUNTS));
                text.append("Tests: ")
                        .append(tally(sum(counts, 0), sum(counts, 1), sum(counts, 2)))
                        .append("\nTheir logs are in ")
                        .append(folder)
                        .append("\n\n");
            }
            for (Path file : files.filter(each -> each.toString().endsWith(FAILURES))
                    .sorted()
                    .toList()) {
                text.append(Files.readString(file));
            }
            return text.toString().stripTrailing() + "\n";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String tally(int passed, int failed, int skipped) {
        return passed + " passed, " + failed + " failed, " + skipped + " skipped";
    }

    private static int sum(List<String> counts, int column) {
        return counts.stream()
                .mapToInt(line -> Integer.parseInt(line.split(" ")[column]))
                .sum();
    }
}
