package io.zitipekko.actors.tunneler.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What {@code exec --strict} plans to show its command. {@code StrictSandboxIT} checks that the kernel enforces it. */
@EnabledOnOs(OS.LINUX)
class StrictJobTest {
    @TempDir
    Path folder;

    @Test
    void theCommandGetsOnlyHarmlessAndNamedVariables() {
        Grants grants = new Grants(List.of(), List.of(), List.of("PGUSER", "MODE=test"));

        assertThat(grants.environment(List.of("PATH=/bin", "CI_TOKEN=secret", "PGUSER=job", "MODE=live")))
                .filteredOn(variable -> !variable.startsWith("HOME="))
                .containsExactly("PATH=/bin", "PGUSER=job", "MODE=test");
    }

    @Test
    void itSeesAnEmptyTmpAndWritesOnlyWhereItMay() throws IOException {
        Path work = Files.createDirectory(folder.resolve("work"));
        Path input = Files.createDirectory(folder.resolve("input"));

        assertThat(new Grants(List.of(input), List.of(), List.of()).layers(work, List.of()))
                .contains(FileView.EMPTY + Path.of("/tmp").toRealPath().toString())
                .filteredOn(layer -> !layer.startsWith(String.valueOf(FileView.EMPTY)))
                .containsExactly(FileView.WRITE + work.toString(), FileView.READ + input.toString());
    }

    @Test
    void noOptionShowsAHiddenFile() throws IOException {
        Path keys = Files.createDirectory(folder.resolve("keys")).toRealPath();
        Grants grants = new Grants(List.of(Files.createFile(keys.resolve("job.json"))), List.of(), List.of());

        assertThatThrownBy(() -> grants.layers(folder, List.of(keys))).hasMessageContaining("is hidden");
    }
}
