package io.zitipekko.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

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
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The script {@code ziti-pekko} in a source tree, with programs in place of Maven and Java that write down their calls. */
@Tag("full")
@Isolated("starts processes")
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
                "transport/messages",
                "transport",
                "actors/model",
                "actors/fleet",
                "actors/controller",
                "actors/tunneler",
                "actors/router",
                "api",
                "transport/bodies",
                "api/client",
                "sdk",
                "gateway",
                "cluster-config/node",
                "cluster-config/tunneler-service",
                "cli",
                "bench")) {
            Files.createDirectories(folder.resolve("tree").resolve(module).resolve("src/main"));
            Files.createFile(folder.resolve("tree").resolve(module).resolve("pom.xml"));
        }
        Files.createDirectories(folder.resolve("tree/web"));
        Files.setPosixFilePermissions(folder.resolve("tree/ziti-pekko"), PosixFilePermissions.fromString("rwxr-xr-x"));
        program("tree/packaging/build.sh", "echo package >>\"$CALLS\"");
        program("mvn", """
                [ "$1" != -v ] || { echo 'Apache Maven 3.10.3'; exit; }
                mkdir -p cli/target/dist/lib bench/target/dist
                case "$*" in
                  *-Dprogram.only*) echo build >>"$CALLS" ;;
                  *) echo whole-build >>"$CALLS"; touch cli/target/dist/THIRD-PARTY.txt ;;
                esac
                echo '[INFO] Building ziti-pekko transport: the wire 0.5.0      [2/14]'
                for file in $(seq 50); do echo "[INFO] Downloaded from central: $file.jar (200 kB at 1.5 MB/s)"; done
                sleep 0.5
                """);
        program("jdk/bin/java", """
                for option; do
                  case $option in
                    -XshowSettings:*) exit ;;
                    -XX:AOTCacheOutput=*)
                      echo classes >"${option#*=}"
                      [ ! -f "$CALLS.endless" ] || exec sleep 600
                      exit ;;
                    network)
                      nice >"$CALLS.nice"
                      echo archive >>"$CALLS"
                      [ ! -f "$CALLS.endless" ] || exec sleep 600
                      exit "$(cat "$CALLS.status" 2>/dev/null || echo 0)" ;;
                    -XX:AOTCache=*) echo quick >>"$CALLS"; exit ;;
                    -Dziti.training.due=true) echo due >>"$CALLS"; exit ;;
                  esac
                done
                echo slow >>"$CALLS"
                """);
        program("jdk/bin/javac", "");
        Files.writeString(folder.resolve("jdk/release"), "JAVA_VERSION=\"25.0.1\"\n");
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

    @Test
    void aFirstCommandWaitsForNoTraining() throws Exception {
        assertThat(run("quickstart")).isZero();
        assertThat(run("server")).isZero();
        assertThat(launcher("quickstart", "ZITI_PEKKO_NO_TRAINING").start().waitFor())
                .isZero();

        assertThat(calls()).containsExactly("build", "due", "slow", "slow");
    }

    @Test
    void aBuildSaysHowFarItIs() throws Exception {
        assertThat(run("version")).isZero();

        assertThat(folder.resolve("output")).content().contains("[2/14] transport", "downloaded 50 files, about 10 MB");
    }

    @Test
    void packagesGetAWholeBuildAndTheCloneKeepsIt() throws Exception {
        assertThat(run("version")).isZero();
        assertThat(launcher("package", "ZITI_PEKKO_NO_BUILD").start().waitFor()).isOne();
        assertThat(run("package")).isZero();
        Files.createFile(folder.resolve("tree/web/main.js"));
        assertThat(run("version")).isZero();

        assertThat(calls()).containsExactly("build", "slow", "whole-build", "package", "whole-build", "slow");
    }

    @Test
    void theBenchWaitsForTheArchives() throws Exception {
        assertThat(run("bench")).isZero();

        assertThat(calls()).containsExactly("whole-build", "archive", "slow");
    }

    @Test
    void aTrainingBesideAQuickstartIsSilentAndHasTheLowestPriority() throws Exception {
        assertThat(run("version")).isZero();
        Files.delete(folder.resolve("output"));

        assertThat(launcher("train --beside").start().waitFor()).isZero();

        assertThat(folder.resolve("output")).isEmptyFile();
        assertThat(folder.resolve("calls.nice")).hasContent("19");
        assertThat(run("version")).isZero();
        assertThat(calls()).containsExactly("build", "slow", "archive", "quick");
    }

    /** macOS has no flock. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aTrainingRunsAloneAndEndsWithItsQuickstart(boolean hasLocks) throws Exception {
        if (!hasLocks) {
            program("flock", "exit 127");
        }
        Path endless = Files.createFile(folder.resolve("calls.endless"));
        Process training = launcher("train --beside").start();
        List<ProcessHandle> processes;
        try {
            await().ignoreExceptions().until(() -> calls().contains("archive"));
            processes = training.descendants().toList();
            Files.delete(endless);
            assertThat(run("train")).isOne();
        } finally {
            training.getOutputStream().close();
        }

        // A process that has exited has no command, even before it is reaped.
        await().until(() ->
                processes.stream().allMatch(each -> each.info().command().isEmpty()));
        training.waitFor();
        assertThat(folder.resolve("tmp")).isEmptyDirectory();
        assertThat(run("quickstart")).isZero();
        assertThat(run("train")).isZero();
        assertThat(calls()).containsExactly("build", "archive", "due", "archive");
    }

    /** A home folder on NFS. */
    @Test
    void buildsWhereFilesCannotBeLocked() throws Exception {
        program("flock", "echo 'flock: 8: Bad file descriptor' >&2; exit 65");

        assertThat(run("train")).isZero();
        assertThat(run("version")).isZero();
        assertThat(calls()).containsExactly("build", "archive", "quick");
    }

    /** The JVM accepts an archive of classes only for libraries with the same paths. */
    @Test
    void makesStartsQuickAgainWhenTheFolderWasRenamed() throws Exception {
        assertThat(run("train")).isZero();
        Files.move(folder.resolve("tree"), folder.resolve("renamed"));
        Files.createSymbolicLink(folder.resolve("tree"), folder.resolve("renamed"));

        for (String command : List.of("quickstart", "train", "train", "quickstart")) {
            assertThat(run(command)).isZero();
        }
        assertThat(calls()).containsExactly("build", "archive", "due", "archive", "quick");
    }

    @Test
    void aFailedTrainingIsRepeatedOnlyOnRequestAndLeavesNothingBehind() throws Exception {
        Files.writeString(folder.resolve("calls.status"), "1");

        assertThat(run("train")).isOne();
        assertThat(run("quickstart")).isZero();
        assertThat(run("train")).isOne();
        assertThat(calls()).containsExactly("build", "archive", "slow", "archive");
        assertThat(folder.resolve("tmp")).isEmptyDirectory();
    }

    @Test
    void anArchiveOfOtherJarsIsNotUsed() throws Exception {
        Path jar = Files.createDirectories(folder.resolve("tree/cli/target/dist/lib"))
                .resolve("a.jar");
        Files.createFile(jar.resolveSibling("../complete"));
        Files.writeString(jar, "new");
        assertThat(run("train")).isZero();
        assertThat(start().waitFor()).isZero();

        Files.setLastModifiedTime(Files.writeString(jar, "old"), FileTime.fromMillis(0));

        assertThat(start("ZITI_PEKKO_NO_BUILD").waitFor()).isZero();
        assertThat(start("ZITI_PEKKO_NO_TRAINING").waitFor()).isZero();
        assertThat(calls()).containsExactly("archive", "quick", "slow", "slow");
    }

    private List<String> calls() throws IOException {
        return Files.readAllLines(folder.resolve("calls"));
    }

    private int run(String words) throws IOException, InterruptedException {
        return launcher(words).start().waitFor();
    }

    private Process start(String... switches) throws IOException {
        return launcher("version", switches).start();
    }

    private ProcessBuilder launcher(String words, String... switches) throws IOException {
        ProcessBuilder start = new ProcessBuilder(
                        folder.resolve("tree/ziti-pekko").toString())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        folder.resolve("output").toFile()));
        start.command().addAll(List.of(words.split(" ")));
        start.environment()
                .putAll(Map.of(
                        "CALLS", folder.resolve("calls").toString(),
                        "TMPDIR", Files.createDirectories(folder.resolve("tmp")).toString(),
                        "JAVA_HOME", folder.resolve("jdk").toString(),
                        "PATH", folder + ":" + System.getenv("PATH")));
        start.environment().remove("ZITI_PEKKO_NO_BUILD");
        start.environment().remove("ZITI_PEKKO_NO_TRAINING");
        List.of(switches).forEach(name -> start.environment().put(name, "1"));
        return start;
    }
}
