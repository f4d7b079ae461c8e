package io.zitipekko.command.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.zitipekko.overlay.Jvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** However the sample company stops, it does so quietly, and its keys are gone. */
@Tag("slow")
@Timeout(value = 7, unit = TimeUnit.MINUTES)
@Tag("long")
final class SampleCompanyStopIT {
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"Starting a sample company", "Ctrl-C"})
    void aSignalLeavesNoFilesBehind(String after) throws Exception {
        Process company = start();
        try {
            await().atMost(PATIENCE).until(() -> output().contains(after));
            await().atMost(PATIENCE).until(this::hasServerFolder);
            company.destroy();

            assertStopsQuietly(company, 143);
        } finally {
            company.destroyForcibly();
        }
    }

    @Test
    void withOnceItOffersNoTour() throws Exception {
        Process company = start("--once");
        try {
            assertStopsQuietly(company, 0);
        } finally {
            company.destroyForcibly();
        }

        assertThat(output()).contains("stops now").doesNotContain("Open https://");
    }

    private Process start(String... options) throws IOException {
        List<String> command = Jvm.program();
        command.add(1, "-Djava.io.tmpdir=" + folder);
        command.addAll(List.of("quickstart", "--company", "--port-base", "0"));
        command.addAll(List.of(options));
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("output").toFile())
                .start();
    }

    private void assertStopsQuietly(Process company, int exitCode) throws Exception {
        assertThat(company.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
        assertThat(output()).doesNotContain("WARN", "ERROR", "ziti-pekko: ");
        assertThat(company.exitValue()).isEqualTo(exitCode);
        assertThat(folder).isDirectoryNotContaining("regex:.*/ziti-pekko-[0-9]+");
    }

    private boolean hasServerFolder() throws IOException {
        try (var folders = Files.list(folder)) {
            return folders.anyMatch(each -> Files.isDirectory(each.resolve("server")));
        }
    }

    private String output() throws IOException {
        return Files.readString(folder.resolve("output"));
    }
}
