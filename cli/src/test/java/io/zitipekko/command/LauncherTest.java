package io.zitipekko.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script {@code ziti-pekko} in a source tree, with programs in place of Maven and Java that write down their calls. */
@Tag("full")
class LauncherTest {
    private static final Path TREE = Path.of("..").toAbsolutePath().normalize();

    @TempDir
    Path folder;

    @BeforeEach
    void sourceTree() throws IOException {
        for (String file : List.of(
                "ziti-pekko",
                "packaging/jvm-options.sh",
                "packaging/find-java.sh",
                "packaging/training.sh",
                "packaging/maven/program.sh")) {
            Path copy = folder.resolve("tree").resolve(file);
            Files.createDirectories(copy.getParent());
            Files.copy(TREE.resolve(file), copy);
        }
        for (String parent : List.of("tree", "tree/actors", "tree/cluster-config")) {
            Files.createFile(Files.createDirectories(folder.resolve(parent)).resolve("pom.xml"));
        }
        for (String module : List.of(
                "transport",
                "actors/model",
                "actors/fleet",
                "actors/controller",
                "actors/tunneler",
                "actors/router",
                "api",
                "sdk",
                "gateway",
                "cluster-config/node",
                "cli")) {
            Files.createDirectories(folder.resolve("tree").resolve(module).resolve("src/main"));
            Files.createFile(folder.resolve("tree").resolve(module).resolve("pom.xml"));
        }
        Files.createDirectories(folder.resolve("tree/web"));
        program(
                "mvn",
                """
                [ "$1" != -v ] || { echo 'Apache Maven 3.9.0'; exit; }
                echo build >>"$CALLS"
                sleep 0.5
                mkdir -p cli/target/dist/lib
                """);
        program(
                "jdk/bin/java",
                """
                for option; do
                  case $option in
                    -XX:ArchiveClassesAtExit=*) echo classes >"${option#*=}"; exit ;;
                    network) echo archive >>"$CALLS"; exit "$(cat "$CALLS.status" 2>/dev/null || echo 0)" ;;
                    -XX:SharedArchiveFile=*) echo quick >>"$CALLS"; exit ;;
                  esac
                done
                echo slow >>"$CALLS"
                """);
        program("jdk/bin/javac", "");
        Files.writeString(folder.resolve("jdk/release"), "JAVA_VERSION=\"17.0.1\"\n");
    }

    private void program(String name, String lines) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, "#!/bin/sh\n" + lines);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    @Test
    void ofTwoStartsAtOnceOnlyOneBuilds() throws Exception {
        List<Process> starts = List.of(start(), start());

        for (Process start : starts) {
            assertThat(start.waitFor()).isZero();
        }
        assertThat(Files.readAllLines(folder.resolve("calls"))).containsOnlyOnce("build");
    }

    @Test
    void buildsAgainWhenAPageHasChanged() throws Exception {
        assertThat(start("ZITI_PEKKO_NO_TRAINING").waitFor()).isZero();
        Files.createFile(folder.resolve("tree/web/main.js"));

        assertThat(start("ZITI_PEKKO_NO_TRAINING").waitFor()).isZero();
        assertThat(Files.readAllLines(folder.resolve("calls"))).containsExactly("build", "slow", "build", "slow");
    }

    /** A home folder on NFS. */
    @Test
    void buildsWhereFilesCannotBeLocked() throws Exception {
        program("flock", "echo 'flock: 8: Bad file descriptor' >&2; exit 65");

        assertThat(start().waitFor()).isZero();
        assertThat(Files.readAllLines(folder.resolve("calls"))).containsExactly("build", "archive", "quick");
    }

    /** The JVM accepts an archive of classes only for libraries with the same paths. */
    @Test
    void makesStartsQuickAgainWhenTheFolderWasRenamed() throws Exception {
        assertThat(start().waitFor()).isZero();
        Files.move(folder.resolve("tree"), folder.resolve("renamed"));
        Files.createSymbolicLink(folder.resolve("tree"), folder.resolve("renamed"));

        assertThat(start().waitFor()).isZero();
        assertThat(Files.readAllLines(folder.resolve("calls")))
                .containsExactly("build", "archive", "quick", "archive", "quick");
    }

    @Test
    void aFailedTrainingIsNotRepeatedAndLeavesNothingBehind() throws Exception {
        Files.writeString(folder.resolve("calls.status"), "1");

        assertThat(start().waitFor()).isZero();
        assertThat(start().waitFor()).isZero();
        assertThat(Files.readAllLines(folder.resolve("calls"))).containsExactly("build", "archive", "slow", "slow");
        assertThat(folder.resolve("tmp")).isEmptyDirectory();
    }

    @Test
    void anArchiveOfOtherJarsIsNotUsed() throws Exception {
        Path jar = Files.createDirectories(folder.resolve("tree/cli/target/dist/lib"))
                .resolve("a.jar");
        Files.createFile(jar.resolveSibling("../complete"));
        Files.writeString(jar, "new");
        assertThat(start().waitFor()).isZero();

        Files.setLastModifiedTime(Files.writeString(jar, "old"), FileTime.fromMillis(0));

        assertThat(start("ZITI_PEKKO_NO_BUILD").waitFor()).isZero();
        assertThat(start("ZITI_PEKKO_NO_TRAINING").waitFor()).isZero();
        assertThat(Files.readAllLines(folder.resolve("calls"))).containsExactly("archive", "quick", "slow", "slow");
    }

    private Process start(String... switches) throws IOException {
        ProcessBuilder start = new ProcessBuilder(
                        "bash", folder.resolve("tree/ziti-pekko").toString(), "version")
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        start.environment()
                .putAll(Map.of(
                        "CALLS", folder.resolve("calls").toString(),
                        "TMPDIR", Files.createDirectories(folder.resolve("tmp")).toString(),
                        "JAVA_HOME", folder.resolve("jdk").toString(),
                        "PATH", folder + ":" + System.getenv("PATH")));
        start.environment().remove("ZITI_PEKKO_NO_BUILD");
        start.environment().remove("ZITI_PEKKO_NO_TRAINING");
        List.of(switches).forEach(name -> start.environment().put(name, "1"));
        return start.start();
    }
}
