package io.zitipekko.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The scripts of the Debian package, with a folder in place of the system's and stand-ins for its programs. */
@Tag("full")
@Isolated("starts processes")
class PackageScriptsTest {
    @TempDir
    Path system;

    @BeforeEach
    void aMachineWithAController() throws IOException {
        Files.createDirectories(system.resolve("run/systemd/system"));
        Files.createDirectories(system.resolve("var/lib/ziti-pekko"));
        Files.createDirectories(system.resolve("etc/ziti-pekko"));
        Files.writeString(system.resolve("etc/ziti-pekko/controller.yml"), "v: 3");
        program("adduser", "#!/bin/sh\n");
        program("systemctl", "#!/bin/sh\necho \"$*\" >>" + system.resolve("calls") + "\n");
        // It only notes the command, as the real one returns before that has run.
        program("systemd-run", "#!/bin/sh\nshift 3\necho \"$*\" >" + system.resolve("later") + "\n");
        program("lslocks", "#!/bin/sh\n");
        program("sleep", "#!/bin/sh\n");
        program("restart-units", Files.readString(Path.of("../packaging/deb/restart-units")));
        program("deb-systemd-invoke", "#!/bin/sh\n[ -e " + system.resolve("forbidden") + " ] || systemctl \"$@\"\n");
    }

    private void program(String name, String text) throws IOException {
        Path file = Files.writeString(system.resolve(name), text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private void run(String script, String... arguments) throws Exception {
        program(
                script,
                Files.readString(Path.of("../packaging/deb").resolve(script))
                        .replace("@name@", "ziti-pekko")
                        .replace("/usr/lib/ziti-pekko", system.toString())
                        .replaceAll("/(run|var|etc)/", system + "/$1/"));
        List<String> command = new ArrayList<>(List.of(system.resolve(script).toString()));
        command.addAll(List.of(arguments));
        execute(command);
    }

    /** Runs what the script has left to systemd. */
    private void finishDpkg() throws Exception {
        execute(List.of(Files.readString(system.resolve("later")).strip().split(" +")));
    }

    private void execute(List<String> command) throws Exception {
        ProcessBuilder start = new ProcessBuilder(command).redirectErrorStream(true);
        start.environment().putAll(Map.of("PATH", system + ":" + System.getenv("PATH")));
        Process process = start.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }

    @Test
    void anEnabledNodeRunsAgainWhenTheRemovedPackageIsInstalledAgain() throws Exception {
        run("preinst", "install", "0.1.0", "0.2.0");
        run("postinst", "configure", "0.1.0");

        assertThat(Files.readAllLines(system.resolve("calls")))
                .contains("start ziti-pekko-controller.service")
                .doesNotContain("start ziti-pekko-router.service");
    }

    @Test
    void anUpgradeRestartsNodesOnlyAfterDpkgAndStartsNoneThatWasStopped() throws Exception {
        run("preinst", "install", "0.1.0", "0.2.0");
        run("postinst", "configure", "0.1.0");
        Files.delete(system.resolve("calls"));

        run("preinst", "upgrade", "0.2.0", "0.3.0");
        run("postinst", "configure", "0.2.0");
        assertThat(Files.readAllLines(system.resolve("calls"))).noneMatch(call -> call.contains("start"));
        finishDpkg();

        assertThat(Files.readAllLines(system.resolve("calls")))
                .contains("try-restart ziti-pekko-controller.service")
                .noneMatch(call -> call.startsWith("start "));
    }

    @Test
    void anUpgradeLeavesANodeRunningWhoseConfigFileTheNewVersionRefuses() throws Exception {
        program(
                "systemd-run",
                "#!/bin/sh\ncase $* in *--config-only\\ -c*) exit 78 ;; esac\necho \"$*\" >" + system.resolve("later")
                        + "\n");

        run("postinst", "configure", "0.7.0");

        assertThat(system.resolve("later"))
                .content()
                .contains("ziti-pekko-tunnel.service")
                .doesNotContain("ziti-pekko-controller.service");
    }

    @ParameterizedTest
    @CsvSource({"fleet: none, true, true", "fleet member: west, false, false", "'', false, true"})
    void anUpgradeRestartsNoRouterThatMayBeInAFleet(String status, boolean ofItsOwnUnit, boolean underUp)
            throws Exception {
        program("systemctl", "#!/bin/sh\n[ $1 != show ] || echo '" + status + "'\n");

        run("postinst", "configure", "0.5.0");

        List<String> restarted =
                List.of(Files.readString(system.resolve("later")).strip().split(" +"));
        assertThat(restarted).contains("ziti-pekko-server.service");
        assertThat(restarted.contains("ziti-pekko-router.service")).isEqualTo(ofItsOwnUnit);
        assertThat(restarted.contains("ziti-pekko-up-router.service")).isEqualTo(underUp);
    }

    /** {@code deb-systemd-invoke} asks {@code policy-rc.d}, and {@code systemctl} does not. */
    @Test
    void noNodeIsStartedOrStoppedIfTheAdministratorForbidsIt() throws Exception {
        Files.createFile(system.resolve("forbidden"));

        run("prerm", "remove");
        run("preinst", "install", "0.1.0", "0.2.0");
        run("postinst", "configure", "0.1.0");
        finishDpkg();

        assertThat(Files.readAllLines(system.resolve("calls")))
                .noneMatch(call -> call.contains("start") || call.contains("stop"));
    }
}
