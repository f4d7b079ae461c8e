package io.zitipekko.command.systemd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.zitipekko.command.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.ParseResult;

class HandoverPlanTest {
    private static final Path COPIES = Path.of("/copies");

    private Path folder;
    private Path home;

    @BeforeEach
    void makeHome(@TempDir Path temporary) throws IOException {
        folder = temporary.toRealPath();
        home = Files.createDirectory(folder.resolve("home"));
    }

    private static ParseResult parsed(String... words) {
        return Main.commandLineFor(words).parseArgs(words);
    }

    private boolean touches(Path source) throws IOException {
        return HandoverPlan.touches(parsed("controller", "backup", source.toString(), "b.zip"), home);
    }

    @Test
    void everyWayIntoTheHomeCounts() throws IOException {
        assertThat(touches(home)).isTrue();
        assertThat(touches(home.resolve("missing/controller.yml"))).isTrue();
        assertThat(touches(Files.createSymbolicLink(folder.resolve("in"), home).resolve("missing")))
                .isTrue();
        assertThat(touches(Files.createSymbolicLink(home.resolve("out"), folder)))
                .isTrue();
        assertThat(touches(folder.resolve("in/out/other"))).isTrue();
        assertThat(touches(folder.resolve("home2"))).isFalse();
    }

    @Test
    void rootsFilesAreCopiedAndAKeyStaysAKey() throws IOException {
        Path keys = Files.createFile(folder.resolve("keys"));

        HandoverPlan plan = HandoverPlan.of(
                parsed(
                        "controller",
                        "backup",
                        home.toString(),
                        "backup",
                        "--encrypt-to=" + keys,
                        "--encrypt-to",
                        "age1x"),
                home,
                COPIES);

        Path input = plan.inputs().keySet().iterator().next();
        Path output = plan.outputs().keySet().iterator().next();
        assertThat(plan.inputs()).containsExactly(entry(input, keys));
        assertThat(plan.outputs())
                .containsExactly(entry(output, Path.of("backup").toAbsolutePath()));
        assertThat(output).startsWithRaw(COPIES).hasFileName("backup");
        assertThat(plan.arguments())
                .containsExactly(
                        "controller",
                        "backup",
                        home.toString(),
                        output.toString(),
                        "--encrypt-to=" + input,
                        "--encrypt-to",
                        "age1x");
    }

    @Test
    void aDefaultIsRootsAndNotThatOfTheServicesUser() throws IOException {
        HandoverPlan plan = HandoverPlan.of(parsed("server", "grow", "--home", home.toString()), home, COPIES);

        assertThat(plan.arguments())
                .containsExactly("server", "grow", "--output=/copies/0/join.json", "--home", home.toString());
        assertThat(plan.outputs()).containsValue(Path.of("join.json").toAbsolutePath());
    }

    @Test
    void rootWritesNothingIntoTheHome() throws IOException {
        String target = home.resolve("b.zip").toString();

        HandoverPlan plan = HandoverPlan.of(parsed("controller", "backup", home.toString(), target), home, COPIES);

        assertThat(plan.outputs()).isEmpty();
        assertThat(plan.arguments()).endsWith(target);
    }
}
