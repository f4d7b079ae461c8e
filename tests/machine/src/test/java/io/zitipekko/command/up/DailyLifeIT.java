package io.zitipekko.command.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.zitipekko.actors.tunneler.namespace.Host;
import io.zitipekko.actors.tunneler.namespace.Lab;
import io.zitipekko.command.Main;
import io.zitipekko.command.local.UpFolder;
import io.zitipekko.node.controller.StoreCopy;
import io.zitipekko.overlay.Jvm;
import io.zitipekko.overlay.Running;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** What happens to enrolled machines over the years. The tests that change the server come last. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long")
final class DailyLifeIT {
    @TempDir
    static Path folder;

    private static Lab lab;
    private static Host machine;
    private static Running shell;
    private static String issuer;
    private static String url;

    @BeforeAll
    static void start() throws IOException {
        Path browser = Files.writeString(folder.resolve("browser"), "#!/bin/sh\nexec curl -fsSL \"$1\"\n");
        assertThat(browser.toFile().setExecutable(true)).isTrue();
        List<String> command = new ArrayList<>(List.of(
                "unshare",
                "--uts",
                "env",
                "BROWSER=" + browser,
                "SSL_CERT_FILE=" + folder.resolve("ca.pem"),
                "CURL_CA_BUNDLE=" + folder.resolve("ca.pem"),
                "ZITI_CONFIG_DIR=" + folder.resolve("logins")));
        command.addAll(Jvm.of(SsoIT.Company.class));
        lab = Lab.open("curl", "hostname", "pgrep");
        machine = lab.host();
        machine.run("ip address add 10.0.0.1/32 dev lo; ip address add 10.0.0.2/32 dev lo; mount --bind "
                + Files.writeString(
                        folder.resolve("hosts"), "127.0.0.1 localhost\n10.0.0.1 old.test\n10.0.0.2 new.test\n")
                + " /etc/hosts");
        shell = machine.start(command).withPatience(Duration.ofMinutes(3));
        issuer = shell.awaitMatch("issuer (\\S+)");
        setUpServer("old.test");
    }

    @AfterAll
    static void stop() {
        if (lab != null) {
            lab.close();
        }
    }

    private static void setUpServer(String address) {
        shell.send("& server --address " + address + ":8443" + home("net")).awaitLine("is running");
        url = run("sso add company --issuer " + issuer + " --client-id ziti --domain example.com --no-trial")
                .replaceFirst("(?s).* up '?(https://[^'\\s]+).*", "$1");
    }

    private static String run(String command) {
        return LineCommands.run(shell, command);
    }

    private static String refusal(String command) {
        Running.Result result = LineCommands.attempt(shell, command);
        assertThat(result.exitCode()).as(command + "\n" + result.output()).isNotZero();
        return result.output();
    }

    private static String home(String name) {
        return " --home " + folder.resolve(name);
    }

    private static String joining(String name, String way) {
        return "up " + way + " --enroll-only" + home(name);
    }

    private static String invite(String arguments) {
        return run("invite " + arguments).replaceFirst("(?s).* up (ey\\S+).*", "$1");
    }

    private static Path identity(String name) {
        List<Path> files = new UpFolder(folder.resolve(name)).identityFiles();
        assertThat(files).hasSize(1);
        return files.get(0);
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().pollInSameThread()
                .pollInterval(Duration.ofMillis(500))
                .atMost(Duration.ofSeconds(60))
                .untilAsserted(assertion);
    }

    private static void assertConnects(String name) {
        shell.send("& up" + home(name)).awaitLine("Connected as");
        run("stop up");
    }

    private static void renameMachine(String name) {
        machine.run("nsenter --uts --target $(pgrep -of 'SsoIT.Compan[y]') hostname " + name);
    }

    private static String deviceOn(String host) {
        return run("list identities --all").replaceFirst("(?s).* (bob@example.com-" + host + "-\\w+).*", "$1");
    }

    @Test
    @Order(1)
    void aDeviceIsListedByItsPresentHostNameUntilAnAdministratorNamesIt() {
        renameMachine("debian");
        run(joining("renamed", url));
        renameMachine("thinkpad");
        shell.send("& up" + home("renamed")).awaitLine("Connected as");
        try {
            eventually(() -> assertThat(run("list people")).contains(" thinkpad with Linux"));

            renameMachine("travel");
            run("up" + home("renamed"));
            assertThat(run("list people")).contains(" travel with Linux");

            run("edge update identity " + deviceOn("debian") + " --name spare");
            assertThat(run("up" + home("renamed"))).contains("lasts until");
            assertThat(run("list people")).contains(" spare [travel] with Linux");
            run("status");
        } finally {
            run("stop up");
        }
    }

    @Test
    @Order(2)
    void aDeletedDeviceJoinsAgainWithoutItsUrl() {
        renameMachine("doomed");
        run(joining("deleted", url));
        shell.send("& up" + home("deleted")).awaitLine("Connected as");
        try {
            run("edge delete identity " + deviceOn("doomed"));
            // The provider sends no auth_time.
            run("sso approve bob@example.com");

            assertThat(run("up" + home("deleted"))).contains("joins again", "lasts until");
            eventually(
                    () -> assertThat(run("status")).contains(identity("deleted").toString()));
        } finally {
            run("stop up");
        }
    }

    @Test
    @Order(2)
    void forgettingRemovesAPersonsDeviceButNeitherARevokedOneNorAServer() {
        run(joining("leaving", invite("leaving --person carol")));
        run(joining("stolen", invite("stolen --person dave")));
        run(joining("db", invite("db")));
        LineCommands.attempt(shell, "revoke dave");

        assertThat(run("down --forget" + home("leaving"))).contains("The network no longer lists this device");
        assertThat(run("down --forget" + home("stolen"))).contains("still lists this machine");
        assertThat(run("down --forget" + home("db"))).contains("still lists this machine");

        assertThat(run("list identities --all")).contains("dave-stolen", " db ").doesNotContain("carol-leaving");
    }

    @Test
    @Order(3)
    void aDamagedFileIsNamedWithTheWayOut() throws IOException {
        String token = invite("cut");
        run(joining("cut", token));
        Files.writeString(identity("cut"), "");
        assertThat(refusal(joining("cut", token))).contains(identity("cut").toString(), "--re-enroll");
        assertThat(refusal("up" + home("cut"))).contains(identity("cut").toString(), "--re-enroll");
        run(joining("cut", invite("cut --re-enroll") + " --strict"));

        Path limits = folder.resolve("cut/limits");
        for (String rest : List.of(Files.readString(limits).substring(0, 40), "")) {
            Files.writeString(limits, rest);
            assertThat(refusal(joining("cut", "-"))).contains("cannot use the limits in " + limits, "delete it");
        }

        run(joining("cut-device", url));
        Files.writeString(
                identity("cut-device"), Files.readString(identity("cut-device")).substring(0, 900));
        assertThat(run(joining("cut-device", url))).contains("enrolled", "lasts until");
        assertConnects("cut-device");
    }

    @Test
    @Order(3)
    void aRouterWithDamagedFilesEnrollsAgainAndAServerRepairsItsOwn() throws IOException {
        run(joining("cut-router", invite("cut-router --router")));
        for (String name : List.of(
                "cut-router/router/key", "cut-router/router/client.cert", "net/router/key", "net/server-admin.json")) {
            Files.writeString(folder.resolve(name), "");
        }

        run("stop server");
        shell.send("& server" + home("net")).awaitLine("is running");

        assertThat(refusal("up" + home("cut-router"))).contains("router/key is empty", "--router --re-enroll");
        run(joining("cut-router", invite("cut-router --router --re-enroll")));
        shell.send("& up" + home("cut-router"));
        try {
            eventually(() -> assertThat(run("edge list edge-routers name=\"cut-router\" -j"))
                    .containsPattern("\"isOnline\" *: *true"));
        } finally {
            run("stop up");
            // Later tests expect a healthy network, and an offline router is a problem.
            run("edge delete edge-router cut-router");
        }
    }

    @Test
    @Order(4)
    void aMachineWhoseTempDirectoryRunsNoProgramsStillVerifies() throws IOException {
        Path locked = Files.createDirectory(folder.resolve("noexec"));
        machine.run("mount -t tmpfs -o noexec locked " + locked);
        List<String> command =
                Jvm.of(Main.class, "up", invite("locked").strip(), "--enroll-only", "--home", locked + "/up");
        command.add(1, "-Djava.io.tmpdir=" + locked);

        Running up = machine.start(command);
        up.awaitLine("enrolled");
        up.finish();

        assertThat(up.output()).doesNotContain("cannot verify");
    }

    @Test
    @Order(4)
    void upRunsOnAFullDiskAndOnAReadOnlyOne() throws IOException {
        Path disk = Files.createDirectory(folder.resolve("disk"));
        machine.run("mount -t tmpfs -o size=1m disk " + disk + "; mkdir " + disk + "/tmp");
        run(joining("disk/box", invite("box")));
        run("expose db --on router1 --to 5432 --allow box");
        machine.attempt("cat /dev/zero >" + disk + "/filler");
        assertThat(refusal(joining("disk/box", "- --strict"))).contains("No space left");

        List<String> command = Jvm.of(Main.class, "up", "--strict", "--home", disk + "/box");
        command.addAll(1, List.of("-Djava.io.tmpdir=" + disk + "/tmp", "-Duser.home=" + disk));
        Running up = machine.start(command).withPatience(Duration.ofMinutes(3));
        up.awaitLine("Connected as box");

        assertThat(up.output())
                .contains("the next start lacks these limits", "Limits: targets localhost")
                .doesNotContain("cannot verify", "only through a proxy");
        eventually(() -> run("ping db"));
        assertThat(run("status")).containsPattern("WARNING +cannot write to " + disk + "/box: No space left");
        machine.run("rm " + disk + "/filler");
        assertThat(run("status")).doesNotContain("cannot write");
        assertThat(run("down" + home("disk/box"))).contains("Disconnected");
        up.finish();

        machine.run("mount -o remount,ro " + disk);
        shell.send("& up" + home("disk/box")).awaitLine("Connected as box");
        try {
            assertThat(run("status")).contains("Read-only file system");
        } finally {
            run("stop up");
        }
    }

    @Test
    @Order(5)
    void devicesFollowTheServerToANewAddress() throws IOException {
        run(joining("online", invite("online")));
        run(joining("offline", url));
        run(joining("offline-host", invite("offline-host")));
        run(joining("branch", invite("moving --router")));
        run("stop server");
        shell.send("& server --new-name new.test" + home("net")).awaitLine("is running");

        shell.send("& up" + home("online")).awaitLine("Connected as online");
        try {
            eventually(() -> assertThat(identity("online")).content().contains("new.test"));
        } finally {
            run("stop up");
        }
        shell.send("& up" + home("branch"));
        try {
            eventually(() -> assertThat(folder.resolve("branch/router/endpoints.yml"))
                    .content()
                    .contains("old.test", "new.test"));
        } finally {
            run("stop up");
        }
        machine.run("ip address delete 10.0.0.1/32 dev lo");
        assertConnects("online");

        url = url.replace("old.test", "new.test");
        for (String missed : List.of("offline", "offline-host")) {
            assertThat(run(joining(missed, url)))
                    .contains("now at new.test:8443")
                    .doesNotContain("enrolled");
            assertConnects(missed);
        }
    }

    @Test
    @Order(6)
    void aServerThatWasReinstalledIsJoinedOnlyByItsPinOrItsInvitation() throws IOException {
        String former = url;
        run(joining("laptop", url));
        run(joining("host", invite("host")));
        run(joining("router", invite("branch --router")));
        Path before = identity("laptop");
        run("stop server");
        StoreCopy.delete(folder.resolve("net"));
        setUpServer(former.replaceFirst("https://(.*):8443.*", "$1"));

        for (String unproved : List.of(former, url.replaceFirst("#.*", ""))) {
            assertThat(refusal(joining("laptop", unproved))).contains("was reinstalled", "down --forget");
        }
        assertThat(refusal(joining("laptop", url.replaceFirst("=.*", "=" + "A".repeat(43)))))
                .contains("pinned CA");
        assertThat(identity("laptop")).isEqualTo(before);
        shell.send("& up" + home("host"));
        try {
            eventually(() -> assertThat(refusal("status")).contains("was reinstalled", "down --forget"));
        } finally {
            run("stop up");
        }

        assertThat(run(joining("laptop", url))).contains("enrolled", before + ".old");
        assertThat(run("list people")).contains("bob@example.com");
        assertConnects("laptop");
        assertThat(run(joining("host", invite("host")))).contains(".json.old");
        assertConnects("host");
        assertThat(refusal(joining("router", invite("branch --router")))).contains("down --forget");
    }

    @Test
    @Order(7)
    void aNetworkThatIsAwayHoldsUpNeitherTheLoginToAnotherNorLeavingIt() {
        List<String> other = List.of("env", "ZITI_CONFIG_DIR=" + folder.resolve("other-logins"));
        Function<String, Running> inOther = command -> machine.start(Stream.concat(
                                other.stream(), Jvm.of(Main.class, command.split(" ", -1)).stream())
                        .toList())
                .withPatience(Duration.ofMinutes(3));
        try (Running server = inOther.apply("server --address localhost:9443 --router-port 9443" + home("other"))) {
            server.awaitLine("is running");
            run(joining("both", inOther.apply("invite guest").awaitMatch(" up (ey\\S+)")));
        }
        assertThat(run(joining("both", url))).contains("now in 2 networks");

        shell.send("& up" + home("both")).awaitLine("in network localhost is not connected");
        try {
            assertThat(run("up" + home("both")))
                    .contains("the login in network localhost was not checked", "logging in to network new")
                    .containsPattern("The login of bob@example.com in network new lasts");
            assertThat(refusal("down --forget" + home("both"))).contains("nothing was changed", "--network");
            assertThat(run("down --forget --network new" + home("both")))
                    .contains("no longer lists this device", "stays in localhost");
            eventually(
                    () -> assertThat(run("networks")).contains("localhost:9443").doesNotContain("new.test"));
        } finally {
            run("stop up");
        }
    }
}
