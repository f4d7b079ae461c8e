package io.zitipekko.transport.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Moves the output of tests from Maven's console to {@link ClassLogs}, and records their results. JUnit finds this class
 * by itself. It does nothing without the properties of the POM, so an IDE shows the output as usual.
 */
public final class RecordingUnderMaven implements TestExecutionListener {
    private static final String ROOT = System.getProperty("ziti.test.root", "");

    private volatile TestExecutionListener recorder = new TestExecutionListener() {};

    /** Surefire runs many plans in one JVM, and the streams are replaced once. */
    private static final class Streams {
        static final PrintStream CONSOLE = System.out;
        static final TestRecorder.Run RUN = run();
        static final ClassLogs LOGS = replace();

        private static TestRecorder.Run run() {
            try {
                Path root = Path.of(ROOT).toRealPath();
                String module = root.relativize(Path.of("").toRealPath()).toString();
                List<String> seeds = Stream.of("ziti.order", "ziti.seed")
                        .filter(name -> System.getProperty(name) != null)
                        .map(name -> "-D" + name + "=" + System.getProperty(name))
                        .toList();
                return new TestRecorder.Run(
                        root.resolve(TestReport.FOLDER),
                        module.replace(File.separatorChar, '/'),
                        System.getProperty("ziti.test.selector"),
                        seeds);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private static ClassLogs replace() {
            try {
                ClassLogs logs = new ClassLogs(
                        Files.createDirectories(RUN.folder().resolve(RUN.module())),
                        Boolean.getBoolean("ziti.test.echo") ? CONSOLE : OutputStream.nullOutputStream());
                PrintStream both = new PrintStream(logs, true, UTF_8);
                System.setOut(both);
                System.setErr(both);
                return logs;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        if (!ROOT.isEmpty()) {
            recorder = new TestRecorder(Streams.RUN, plan, Streams.LOGS, Streams.CONSOLE);
        }
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        recorder.executionStarted(test);
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        recorder.executionSkipped(test, reason);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        recorder.executionFinished(test, result);
    }

    @Override
    public void testPlanExecutionFinished(TestPlan plan) {
        recorder.testPlanExecutionFinished(plan);
    }
}
