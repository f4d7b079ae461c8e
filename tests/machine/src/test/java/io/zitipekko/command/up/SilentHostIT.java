package io.zitipekko.command.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.zitipekko.actors.tunneler.namespace.Host;
import io.zitipekko.actors.tunneler.namespace.Lab;
import io.zitipekko.overlay.Jvm;
import io.zitipekko.overlay.Running;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A machine with a host, an idle client and a router loses its link, and nothing closes their channels. */
@Tag("long")
final class SilentHostIT {
    @TempDir
    Path folder;

    private Running shell(Host machine, String name) {
        List<String> command = new ArrayList<>(List.of("env", "ZITI_CONFIG_DIR=" + folder.resolve(name)));
        command.addAll(Jvm.of(LineCommands.class));
        return machine.start(command);
    }

    private static void within(int seconds, ThrowingRunnable check) {
        await().pollInSameThread()
                .pollInterval(Duration.ofMillis(500))
                .atMost(Duration.ofSeconds(seconds))
                .untilAsserted(check);
    }

    private static String invite(Running admin, String whom) {
        return LineCommands.run(admin, "invite " + whom).replaceFirst("(?s).*?(eyJ[\\w.-]+).*", "$1");
    }

    private static String connection(Running admin, String identity) {
        return LineCommands.run(admin, "api GET identities?filter=name%3D%22" + identity + "%22")
                .replaceFirst("(?s).*\"edgeRouterConnectionStatus\" *: *\"(\\w+).*", "$1");
    }

    @Test
    void itShowsAsSilentWithinFifteenSecondsAndAsOnlineAfterItsReturn() {
        try (Lab lab = Lab.open("nft")) {
            Host server = lab.host();
            Host machine = lab.host();
            server.link("eth0", "10.0.0.1/24", machine, "10.0.0.2/24");
            Running admin = shell(server, "admin");
            Running user = shell(machine, "user");
            admin.send("& server --address 10.0.0.1:8443 --router-port 8443 --home " + folder.resolve("net"))
                    .awaitLine("is running");
            String home = " --home " + folder.resolve("up");
            for (String name : List.of("db1", "idle")) {
                LineCommands.run(user, "up " + invite(admin, name) + " --enroll-only" + home);
            }
            LineCommands.run(admin, "expose db --on db1 --to 10.0.0.1:8443 --allow idle");
            user.send("& up" + home).awaitLine("Connected as");
            user.send("& up " + invite(admin, "lan1 --router") + " --home " + folder.resolve("lan1"));
            LineCommands.run(admin, "expose lan --on lan1 --to 10.0.0.1:8443 --allow idle");
            within(60, () -> {
                LineCommands.run(admin, "status");
                LineCommands.run(admin, "explain idle db");
                assertThat(connection(admin, "idle")).isEqualTo("online");
            });

            Instant cut = Instant.now();
            machine.run(
                    "nft 'add table ip cut; add chain ip cut in { type filter hook input priority 0; policy drop; };"
                            + " add chain ip cut out { type filter hook output priority 0; policy drop; }'");
            assertThat(LineCommands.attempt(admin, "explain idle db").output()).doesNotContain("Start the server");
            within(15 - (int) Duration.between(cut, Instant.now()).toSeconds(), () -> {
                assertThat(connection(admin, "db1")).isEqualTo("offline");
                assertThat(connection(admin, "idle")).isEqualTo("offline");
                assertThat(LineCommands.attempt(admin, "status").output())
                        .contains("lan1 has been silent since", "lan is not hosted: router 'lan1'");
            });
            String status = LineCommands.attempt(admin, "status").output();
            assertThat(status).contains("db is not hosted: 'db1' has been silent since");
            assertThat(Instant.parse(status.replaceFirst("(?s).*'db1' has been silent since (\\S+Z).*", "$1")))
                    .isBetween(cut.minusSeconds(6), cut.plusSeconds(2));
            assertThat(LineCommands.attempt(admin, "explain idle db").output())
                    .contains("has been silent since", "running and has a network");

            machine.run("nft delete table ip cut");
            within(15, () -> {
                assertThat(LineCommands.attempt(admin, "status").output()).doesNotContain(" db ");
                assertThat(connection(admin, "idle")).isEqualTo("online");
            });
            // A router's channel waits for TCP's next retransmission.
            within(60, () -> LineCommands.run(admin, "status"));
        }
    }
}
