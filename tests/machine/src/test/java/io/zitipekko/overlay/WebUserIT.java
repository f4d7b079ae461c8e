package io.zitipekko.overlay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.zitipekko.actors.tunneler.namespace.Host;
import io.zitipekko.actors.tunneler.namespace.Lab;
import io.zitipekko.command.Main;
import io.zitipekko.command.up.LineCommands;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whose programs a web app takes for the person, on a laptop with several accounts. */
final class WebUserIT {
    @TempDir
    Path folder;

    /** A network with a web app and an invitation, beside the {@link LineCommands}. */
    static final class Company {
        public static void main(String[] args) throws Exception {
            try (WebNetwork net = new WebNetwork("{}")) {
                net.expose("wiki", "--allow", "group:staff");
                String line = net.cli
                        .run("invite", "--person", "pat", "--group", "staff")
                        .strip();
                System.out.println("token " + line.substring(line.lastIndexOf(' ') + 1));
                System.out.println("app " + net.origin("wiki"));
                LineCommands.main(args);
            }
        }
    }

    @Test
    void onlyRootAndWhoeverJoinedWithSudoComeAsThePerson() {
        try (Lab lab = Lab.open("curl")) {
            Host laptop = lab.host();
            Assumptions.assumeTrue(
                    laptop.attempt("setpriv --reuid=1 true").exitCode() == 0, "only root has several users");
            laptop.link("wan", "10.0.0.1/24", lab.host(), "10.0.0.2/24");
            laptop.run("ip route add default via 10.0.0.2");
            Running company = laptop.start(Jvm.of(Company.class));
            String token = company.awaitMatch("token (\\S+)");
            String app = company.awaitMatch("app (\\S+)");

            try (Running up = up(laptop, token)) {
                up.awaitLine("web apps take only daemon and root for the device");
                await().atMost(MiniOverlay.PATIENCE)
                        .until(() -> visit(laptop, 1, app).contains("Ziti-Assertion"));

                assertThat(visit(laptop, 0, app)).contains("Ziti-Assertion");
                assertThat(visit(laptop, 2, app)).contains("HTTP/1.1 403").doesNotContain("Ziti-Assertion");
            }
            try (Running up = up(laptop, "--allow-web-user=deamon")) {
                up.awaitLine("has no user 'deamon'");
            }
            try (Running up = up(laptop, "--allow-web-user=any")) {
                up.awaitLine("Connected as");
                await().atMost(MiniOverlay.PATIENCE)
                        .until(() -> visit(laptop, 2, app).contains("Ziti-Assertion"));
            }
        }
    }

    private Running up(Host laptop, String argument) {
        List<String> command = new ArrayList<>(List.of(
                "env",
                "SUDO_USER=daemon",
                "TMPDIR=" + folder,
                "STATE_DIRECTORY=" + folder,
                "ZITI_CONFIG_DIR=" + folder));
        command.addAll(Jvm.of(
                Main.class, "up", argument, "--home", folder.resolve("up").toString()));
        return laptop.start(command);
    }

    private static String visit(Host laptop, int uid, String app) {
        return laptop.attempt("setpriv --reuid=" + uid + " curl -q -ksSi --http1.1 -m 20 --noproxy '*' " + app + "/")
                .output();
    }
}
