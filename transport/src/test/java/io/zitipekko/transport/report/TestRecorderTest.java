package io.zitipekko.transport.report;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

class TestRecorderTest {
    private static final Executor NEW_THREAD = work -> new Thread(work).start();

    private final ByteArrayOutputStream console = new ByteArrayOutputStream();

    @TempDir
    private Path folder;

    private ClassLogs logs;

    /** Only the launcher below runs it. */
    @Disabled("it fails on purpose")
    static class Sample {
        @Test
        void passes() {
            assertThat(1 + 1).isEqualTo(2);
        }

        @Test
        void addsUp() {
            assertThat(1 + 1).as("the sum").isEqualTo(3);
        }

        @Test
        void needsMore() {
            abort("this machine lacks it");
        }
    }

    @BeforeEach
    void openLogs() {
        logs = new ClassLogs(folder, OutputStream.nullOutputStream());
    }

    private void runSample(TestExecutionListener also) {
        Launcher launcher = LauncherFactory.create(LauncherConfig.builder()
                .enableTestExecutionListenerAutoRegistration(false)
                .build());
        TestPlan plan = launcher.discover(LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClass(Sample.class))
                .enableImplicitConfigurationParameters(false)
                .configurationParameters(Map.of("junit.jupiter.conditions.deactivate", "org.junit.*DisabledCondition"))
                .build());
        TestRecorder.Run run = new TestRecorder.Run(folder, "tests/network", "it.test", List.of("-Dziti.order=7"));
        launcher.execute(plan, new TestRecorder(run, plan, logs, new PrintStream(console, true, UTF_8)), also);
    }

    @Test
    void aFailingRunEndsWithTheTestItsAssertionItsLogAndTheCommandThatRepeatsIt() throws IOException {
        runSample(new TestExecutionListener() {});

        Path log = logs.file(Sample.class.getName());
        assertThat(TestReport.text(folder))
                .containsSubsequence(
                        "Tests: 1 passed, 1 failed, 1 skipped",
                        "FAILED: TestRecorderTest$Sample.addsUp",
                        "[the sum]",
                        "expected: 3",
                        "in addsUp (TestRecorderTest.java:",
                        "Its log: " + log)
                .containsOnlyOnce("FAILED")
                .endsWith("mvn verify -pl tests/network -am -Dit.test=TestRecorderTest$Sample -Dziti.order=7\n");
        assertThat(Files.readString(log)).contains("FAILED: TestRecorderTest$Sample.addsUp", "\tat ");
        assertThat(console.toString(UTF_8)).hasLineCount(1).contains("1 passed, 1 failed, 1 skipped");
    }

    @Test
    void aClassWhoseJvmDiesIsReportedToo() {
        CompletableFuture<String> atDeath = new CompletableFuture<>();
        runSample(new TestExecutionListener() {
            @Override
            public void executionStarted(TestIdentifier test) {
                if (test.isTest()) {
                    atDeath.complete(TestReport.text(folder));
                }
            }
        });

        assertThat(atDeath.getNow("")).contains("FAILED: TestRecorderTest$Sample\n", "its JVM has died", "Repeat it");
    }

    @Test
    void eachClassGetsTheLinesOfItsThreadsAndNoLineIsLost() throws IOException {
        PrintStream out = new PrintStream(logs, true, UTF_8);
        logs.begin("First");
        logs.begin("Second");
        CompletableFuture.runAsync(() -> out.print("of the second;"), NEW_THREAD)
                .join();
        logs.enter("First");
        out.print("of the first;");
        logs.end("First");
        out.print("late;");
        logs.end("Second");
        out.print("last;");

        assertThat(logs.file("First")).hasContent("of the first;");
        assertThat(logs.file("Second")).hasContent("of the second;late;");
        assertThat(logs.file(ClassLogs.BETWEEN_CLASSES)).hasContent("last;");
    }
}
