package io.zitipekko.command.logging;

import static org.assertj.core.api.Assertions.assertThat;

import io.zitipekko.config.LogFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

final class LogOptionsTest {
    private final List<String> warnings = new ArrayList<>();

    @TempDir
    Path folder;

    private LogFormat format(String config, String variable, String... arguments) throws IOException {
        Path file = Files.writeString(folder.resolve("node.yml"), config);
        return CommandLine.populateCommand(new LogOptions(() -> file), arguments)
                .format(variable, warnings::add);
    }

    @Test
    void theFlagOverridesTheVariableWhichOverridesTheFile() throws IOException {
        assertThat(format("v: 3", "")).isEqualTo(LogFormat.TEXT);
        assertThat(format("log: {format: json}", "")).isEqualTo(LogFormat.JSON);
        assertThat(format("log: {format: json}", "text")).isEqualTo(LogFormat.TEXT);
        assertThat(format("log: {format: text}", "text", "--log-formatter", "json"))
                .isEqualTo(LogFormat.JSON);
        assertThat(warnings).isEmpty();
    }

    @Test
    void openZitisFormatsForPeopleAreText() throws IOException {
        for (String name : List.of("text", "pretty", "pfxlog")) {
            assertThat(format("v: 3", "json", "--log-formatter", name)).isEqualTo(LogFormat.TEXT);
        }
        assertThat(warnings).isEmpty();
    }

    @Test
    void anUnknownFormatIsOnlyAWarning() throws IOException {
        assertThat(format("log: {format: json}", "", "--log-formatter", "xml")).isEqualTo(LogFormat.JSON);
        assertThat(warnings).containsExactly("--log-formatter 'xml' has no effect (expected: text or json)");
    }

    @Test
    void anInvalidFileIsLeftToTheNode() throws IOException {
        assertThat(format("log: {format: [", "")).isEqualTo(LogFormat.TEXT);
    }
}
