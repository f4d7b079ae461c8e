package io.zitipekko.local.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.exceptionfactory.jagged.x25519.X25519KeyPairGenerator;
import io.zitipekko.bodies.BackupsBody;
import io.zitipekko.config.ControllerConfigReader;
import io.zitipekko.node.controller.StoreCopy;
import io.zitipekko.overlay.Commands;
import io.zitipekko.transport.address.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ScheduledBackupsIT {
    @TempDir
    Path folder;

    private Instant now = Instant.parse("2027-01-02T03:00:00Z");

    @Test
    void aServerKeepsCheckedBackupsFromWhichANewServerStarts() throws Exception {
        Instant began = Instant.now();
        Commands cli = new Commands(folder);
        Path home = folder.resolve("net");
        Path backups = home.resolve("backups");
        Path key = folder.resolve("key");
        KeyPair pair = new X25519KeyPairGenerator().generateKeyPair();
        Files.write(key, pair.getPrivate().getEncoded());
        try (Commands.Background _ = cli.server(home, "--address", "localhost:" + FreePorts.neighbors(1))
                .serving()) {
            cli.run("expose", "db", "--on", "router1", "--to", "5432", "--allow", "#all");
            assertThat(cli.run("history", "--service", "db")).contains("db");
            Files.writeString(home.resolve("ctrl1-data/client.tar.gz"), "the server makes it again");
            ScheduledBackups daily = schedule(home, "");
            assertThat(after(Duration.ZERO, daily).latest())
                    .as("a start comes first")
                    .isEmpty();
            assertThat(after(Duration.ofMinutes(1), daily).latest()).contains(now);
            after(Duration.ofHours(23), schedule(home, ""));
            try (ZipFile zip =
                    new ZipFile(backups.resolve("ctrl1-20270102T030100Z.zip").toFile())) {
                assertThat(zip.stream().map(ZipEntry::getName))
                        .contains("router.yml", "ctrl1-data/history/history.db")
                        .doesNotContain("pki/root-ca/keys/root-ca.key", "ctrl1-data/client.tar.gz");
            }

            Files.writeString(backups.resolve("mine.zip"), "not of the schedule");
            ScheduledBackups hourly =
                    schedule(home, "backup: {every: 1h, keep: 2, encryptTo: " + pair.getPublic() + "}\n");
            for (int hour = 0; hour < 3; hour++) {
                assertThat(after(Duration.ofHours(1), hourly).problem()).isEmpty();
                after(Duration.ofMinutes(1), hourly);
            }
            assertThat(backups.toFile().list())
                    .containsExactlyInAnyOrder(
                            "mine.zip", "ctrl1-20270103T040200Z.zip.age", "ctrl1-20270103T050300Z.zip.age");

            Path damaged = Files.writeString(
                    Files.createDirectories(home.resolve("ctrl1-data/raft/other/current"))
                            .resolve("log_0-1"),
                    "no log");
            assertThat(after(Duration.ofHours(1), hourly).problem())
                    .get()
                    .asString()
                    .contains("has no recent backup", "does not open");
            assertThat(backups.toFile().list())
                    .as("a failure costs no earlier backup")
                    .hasSize(3);
            StoreCopy.delete(damaged.resolve("../..").normalize());
            String good = Files.readString(home.resolve("controller.yml"));
            Files.writeString(home.resolve("controller.yml"), good.replace("encryptTo", "encrypt_to"));
            assertThatThrownBy(() -> schedule(home, "")).hasMessageContaining("backup.encrypt_to is unknown");
            Files.writeString(home.resolve("controller.yml"), good.replace("keep: 2", "keep: 2, directory: elsewhere"));
            assertThat(after(Duration.ofMinutes(10), hourly).problem())
                    .get()
                    .asString()
                    .contains("still makes encrypted backups in " + backups, "restart it");
            Files.writeString(home.resolve("controller.yml"), good);
            assertThat(after(Duration.ZERO, hourly).problem()).isEmpty();
        }

        Path restored = folder.resolve("new");
        String told = cli.run(
                "controller",
                "restore",
                backups.resolve("ctrl1-20270103T050300Z.zip.age").toString(),
                restored.toString(),
                "--decrypt-with",
                key.toString());
        assertThat(restored.resolve("pki/root-ca/keys/root-ca.key")).exists();
        Matcher missing =
                Pattern.compile("all changes from (\\S+) until now are missing").matcher(told);
        assertThat(missing.find()).as(told).isTrue();
        assertThat(Instant.parse(missing.group(1))).isBetween(began, Instant.now());
        Commands other = new Commands(Files.createDirectory(folder.resolve("other")));
        try (Commands.Background _ = other.server(restored).serving()) {
            other.run("ops", "confirm-restore", "--yes");
            assertThat(other.run("history", "--service", "db")).contains("created service 'db'");
            assertThat(other.attempt("status").out()).containsPattern("warning +backups +none yet");
            assertThat(other.attempt("history").toString())
                    .containsPattern("Gap in the history from .* restored from a backup")
                    .doesNotContain("was stopped");
        }

        Files.writeString(restored.resolve("controller.yml"), "colour: red\n", StandardOpenOption.APPEND);
        Files.writeString(restored.resolve("router.yml"), "colour: blue\n", StandardOpenOption.APPEND);
        try (Commands.Background _ = other.server(restored).serving()) {
            Commands.Result status = other.attempt("status");
            assertThat(status.out())
                    .containsPattern("warning +restore .* from " + missing.group(1) + " to .* has confirmed")
                    .containsPattern("warning +config .*controller.yml: .*colour has no effect");
            await().untilAsserted(() -> assertThat(other.attempt("status").out())
                    .containsPattern("warning +config +router 'router1' .*colour has no effect"));
        }
    }

    private ScheduledBackups schedule(Path home, String section) throws IOException {
        Path file = Files.writeString(home.resolve("controller.yml"), section, StandardOpenOption.APPEND);
        return new ScheduledBackups(file, ControllerConfigReader.readOnce(file), () -> now);
    }

    private BackupsBody after(Duration time, ScheduledBackups backups) {
        now = now.plus(time);
        backups.look();
        return backups.state();
    }
}
