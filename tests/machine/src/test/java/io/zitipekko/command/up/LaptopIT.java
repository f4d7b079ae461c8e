package io.zitipekko.command.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.zitipekko.actors.tunneler.namespace.Host;
import io.zitipekko.actors.tunneler.namespace.Lab;
import io.zitipekko.command.Main;
import io.zitipekko.overlay.Jvm;
import io.zitipekko.overlay.Running;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** The commands of a laptop on which {@code up} has run. Its only way out is an HTTP proxy on the server. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class LaptopIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    /** An echo at 7000, and the proxy. Only the proxy reaches the nodes' ports. */
    private static final String SERVERS = """
            exec python3 -uc '
            import socket, socketserver, threading
            def pump(a, b):
                while data := a.recv(65536): b.sendall(data)
                b.shutdown(socket.SHUT_WR)
            def proxy(c, *_):
                head = b""
                while not head.endswith(b"\\r\\n\\r\\n"): head += c.recv(1) or b"\\r\\n\\r\\n"
                s = socket.create_connection(("127.0.0.1", int(head.split()[1].split(b":")[1])))
                c.sendall(b"HTTP/1.1 200 OK\\r\\n\\r\\n")
                threading.Thread(target=pump, args=(c, s)).start(); pump(s, c)
            for port, serve in (3128, proxy), (7000, lambda c, *_: pump(c, c)):
                threading.Thread(target=socketserver.ThreadingTCPServer(("", port), serve).serve_forever).start()
            print("listening")' 2>/dev/null""";

    @TempDir
    static Path folder;

    private static Lab lab;
    private static Host laptop;
    private static Running server;
    private static Running user;
    private static Running up;

    @BeforeAll
    static void start() {
        lab = Lab.open("python3");
        Host machine = lab.host();
        laptop = lab.host();
        machine.link("wan", "10.0.0.1/24", laptop, "10.0.0.2/24");
        machine.run("nft 'add table ip wall; add chain ip wall in { type filter hook input priority 0; };"
                + " add rule ip wall in iifname wan tcp dport != 3128 reject'");
        machine.start(SERVERS).awaitLine("listening");
        laptop.run("ip route add default via 10.0.0.1");
        server = machine.start(java("server", LineCommands.class));
        server.send("& server --address 10.0.0.1:8443 --home " + folder + "/net")
                .awaitLine("is running");
        String token = LineCommands.attempt(server, "invite alice")
                .output()
                .replaceFirst("(?s).*ziti-pekko up (\\S+).*", "$1");
        admin("expose db --on router1 --to 7000 --allow alice");
        admin("expose dead --on router1 --to 7001 --allow alice");
        up = laptop.start(behindProxy("up", token, "--home", folder + "/up"));
        user = laptop.start(java("laptop", LineCommands.class));
        up.awaitLine("Connected as alice");
        until(user, "explain db", 0, "'alice' can dial 'db'.");
    }

    @AfterAll
    static void stop() {
        if (lab != null) {
            lab.close();
        }
    }

    /** Each machine has its own sockets and logins, and no state directory that this machine may have. */
    private static List<String> java(String machine, Class<?> main, String... arguments) {
        Path own = folder.resolve(machine);
        assertThat(own.toFile().mkdir() || Files.isDirectory(own)).isTrue();
        List<String> command =
                new ArrayList<>(List.of("env", "ZITI_CONFIG_DIR=" + own, "TMPDIR=" + own, "STATE_DIRECTORY=" + own));
        List<String> jvm = Jvm.of(main, arguments);
        jvm.add(1, "-Dlogback.configurationFile=logback.xml");
        command.addAll(jvm);
        return command;
    }

    private static List<String> behindProxy(String... arguments) {
        List<String> command = java("laptop", Main.class, arguments);
        command.add(1, "HTTPS_PROXY=http://10.0.0.1:3128");
        return command;
    }

    private static void admin(String command) {
        LineCommands.run(server, command);
    }

    /** The tunneler follows a change by a moment. */
    private static String until(Running commands, String command, int code, String text) {
        List<String> outputs = new ArrayList<>();
        await().pollInSameThread()
                .pollInterval(Duration.ofMillis(500))
                .pollDelay(Duration.ZERO)
                .atMost(PATIENCE)
                .untilAsserted(() -> {
                    Running.Result result = LineCommands.attempt(commands, command);
                    outputs.add(0, result.output());
                    assertThat(result.output()).as(up::output).containsPattern(text);
                    assertThat(result.exitCode()).as(result.output()).isEqualTo(code);
                });
        return outputs.get(0);
    }

    private static int connect(String name, int port) {
        return laptop.attempt("exec 3<>/dev/tcp/" + name + "/" + port + "; echo x >&3; read -rt 20 -u 3")
                .exitCode();
    }

    @Test
    @Order(1)
    void theCommandsNeedNeitherALoginNorTheKey() {
        assertThat(connect("db.ziti", 7000)).isZero();

        assertThat(until(user, "status", 0, "db +alice +db.ziti .* ok")).containsPattern("dead +alice .* unchecked");
        until(user, "explain alice db", 0, "ok +machine");
        until(user, "ping db", 0, "router router1 +[\\d.]+ ms");
        until(user, "list services", 0, "db +db.ziti +7000 +Dial");
        until(user, "explain secret", 1, "does not exist, or no policy");
        until(user, "explain db.ziti:7000", 1, "Run: .*explain db");
        until(user, "explain db --address db.ziti:22", 1, "belongs to no service");
        until(server, "explain alice db", 0, "Unchecked: the resolver and firewall");
        until(server, "list identities", 0, "router1 .* online");
        assertThat(laptop.run("stat -c %a /run/ziti-pekko-status /run/ziti-pekko-status/*.sock"))
                .isEqualTo("755\n777");
    }

    @Test
    @Order(1)
    void theQuickCommandsPrintWhatTheFullOnesDo(@TempDir Path own) throws Exception {
        BiFunction<String, Integer, String> quick = (command, code) -> {
            List<String> line = java("laptop", Main.class, command.split(" "));
            line.add(line.indexOf("-Xmx512m"), "-Xlog:class+load:file=" + own.resolve("classes") + "::filecount=0");
            Running process = laptop.start(line);
            process.end(code);
            assertThat(own.resolve("classes")).content().doesNotContain("command.CommandTree");
            return process.output().strip();
        };
        Function<String, String> full = command -> LineCommands.attempt(user, command)
                .output()
                .replaceFirst("exit code \\d+\\s*$", "")
                .strip();

        assertThat(quick.apply("connect db.ziti 22", 1))
                .contains("no service that you may use")
                .isEqualTo(full.apply("connect db.ziti 22"));
        await().pollInSameThread()
                .atMost(PATIENCE)
                .untilAsserted(() ->
                        assertThat(quick.apply("status", 0)).contains("db.ziti").isEqualTo(full.apply("status")));
    }

    @Test
    @Order(1)
    void theTunnelerTellsARefusedUserToAsk() {
        admin("expose prod --on router1 --to 7000 --requesters alice");

        until(user, "explain prod", 1, "request prod --for 1h --reason REASON");
        until(user, "list services", 0, "prod +on request, for up to 8h");
        until(server, "explain alice prod", 1, "It may ask for up to 8h");

        admin("unexpose prod");
    }

    @Test
    @Order(1)
    void execAndSocksUseTheIdentityOfUp() {
        String job = "exec 3<>/dev/tcp/db.ziti/7000; echo echoed >&3; head -n 1 <&3; echo keys: $(ls " + folder
                + "/up/identities).";

        assertThat(laptop.start(behindProxy("exec", "bash", "-c", job)).finish().output())
                .contains("echoed", "keys: .");
        try (Running socks = laptop.start(behindProxy("tunnel", "socks"))) {
            socks.awaitLine("db is at db.ziti");
        }
    }

    /** {@code JobsIT} has the platforms and the lifetime. */
    @Test
    @Order(1)
    void aJobJoinsWithItsTokenAndLeavesNothingBehind() throws Exception {
        ECKey key = new ECKeyGenerator(Curve.P_256).keyID("k").generate();
        Path keys = Files.writeString(folder.resolve("jwks.json"), new JWKSet(key).toString());
        String rule = "ci add deploy --preset gitlab --role ci --jwks-file " + keys + " --claim project_id=";
        until(server, rule + "*", 1, "pins no owner");
        String url = until(server, rule + "20", 0, "--join deploy").replaceFirst("(?s).*--network '?([^' ]+).*", "$1");
        admin("expose cache --on router1 --to 7000 --allow #ci --allow alice");
        until(user, "explain cache", 0, "can dial");
        SignedJWT token = new SignedJWT(
                new JWSHeader.Builder(JWSAlgorithm.ES256).keyID("k").build(),
                JWTClaimsSet.parse(
                        Map.of("iss", "https://gitlab.com", "aud", url, "exp", 4_000_000_000L, "project_id", "20")));
        token.sign(new ECDSASigner(key));
        String script = "echo token: ${ZITI_PEKKO_OIDC_TOKEN+passed}.; exec 3<>/dev/tcp/cache.ziti/7000;"
                + " echo echoed >&3; head -n 1 <&3";
        List<String> job = behindProxy("exec", "--network", url, "--join", "deploy", "bash", "-c", script);
        job.add(1, "ZITI_PEKKO_OIDC_TOKEN=" + token.serialize());

        assertThat(laptop.start(job).finish().output()).contains("token: .", "echoed");

        assertThat(LineCommands.attempt(server, "ci list").output())
                .containsPattern("deploy .* project_id=20 +ci +1h.* 0 of 256");
        admin("ci remove deploy");
        admin("unexpose cache");
    }

    @Test
    @Order(2)
    void aServerThatRefusesIsNamedEverywhereAndCountedInOneRow() {
        for (int i = 0; i < 3; i++) {
            assertThat(connect("dead.ziti", 7001)).isNotZero();
        }

        until(user, "status", 1, "dead +alice .* its last 3 dials failed: .*refused");
        assertThat(until(user, "tunnel status", 1, "Z +3 +dead .* cannot connect to .*refused"))
                .doesNotContain("circuit");
        assertThat(LineCommands.attempt(user, "status -j").output())
                .as("every user may read it")
                .doesNotContain("refusals");
        until(server, "status", 1, "dead has a host, but its health check fails: .*:7001: connection refused");
        until(user, "explain dead", 1, "FAILED +dial .*refused");
        admin("unexpose dead");
    }

    @Test
    @Order(3)
    void aHiddenServiceIsNamed() {
        admin("expose wiki --on router1 --to 7000 --name db.ziti --allow alice");

        until(user, "status", 1, "wiki +alice .* 'db' hides it: both use tcp:db.ziti:7000");
        until(user, "explain wiki", 1, "FAILED +address +'db' hides it");
        admin("unexpose wiki");
    }

    @Test
    @Order(3)
    void whatThisMachinePutsInTheWayIsNamed() {
        Map<String, List<String>> faults = Map.of(
                "traffic to 100.64.0.0/10 does not reach the tunneler: a firewall",
                List.of(
                        "nft 'table ip own { chain out { type filter hook output priority 0; ip daddr 100.64.0.0/10 reject; }; }'",
                        "nft delete table ip own"),
                "/etc/hosts hides the service at db.ziti",
                List.of("echo '10.0.0.9 db.ziti' >/run/hosts; mount --bind /run/hosts /etc/hosts", "umount /etc/hosts"),
                "add 'dns' to the line 'hosts:'",
                List.of(
                        "echo 'hosts: files' >/run/nsswitch; mount --bind /run/nsswitch /etc/nsswitch.conf",
                        "umount /etc/nsswitch.conf"));
        faults.forEach((cause, commands) -> {
            laptop.run(commands.get(0));
            try {
                until(user, "tunnel status", 1, "db +alice .*" + cause);
                until(user, "explain db", 1, "FAILED +machine .*" + cause);
            } finally {
                laptop.run(commands.get(1));
            }
        });
        until(user, "explain db", 0, "ok +machine +a lookup and a connection");
    }

    @Test
    @Order(4)
    void aNetworkThatIsCutIsNamedAtBothEnds() {
        laptop.run(
                "nft 'add table ip cut; add chain ip cut in { type filter hook input priority 0; }; add rule ip cut in iifname wan drop'");
        try {
            until(server, "explain alice db", 3, "'alice' .* is offline");
            assertThat(until(user, "status", 1, "no controller is reachable")).doesNotContainPattern("(?m) ok$");
        } finally {
            laptop.run("nft delete table ip cut");
        }
        until(user, "explain db", 0, "can dial");
    }

    @Test
    @Order(5)
    void theOwnersLimitsHoldAndAreNamedAtBothEnds() {
        until(user, "status", 0, "limits +open");
        admin("expose lan --on alice --to 10.0.0.1:3128 --allow alice --allow router1");
        admin("expose com --on router1 --to 7000 --name *.com --allow alice");
        admin("expose net --on router1 --to 7000 --name 192.0.2.0/24 --allow alice");

        restart("--strict").awaitLine("Limits: targets localhost; names *.ziti; routes none; no direct paths.");
        up.awaitLine("Connected as alice");

        assertThat(until(user, "status", 1, "lan +alice .* --allow-target 10.0.0.1:3128"))
                .containsPattern("com +alice .* --allow-name '\\*.com'")
                .containsPattern("net +alice .* --allow-route 192.0.2.0/24")
                .containsPattern("limits +targets localhost");
        until(user, "explain com", 1, "FAILED +address .* --allow-name");
        until(user, "explain lan", 1, "FAILED +host .* must extend the list of --allow-target\\n");
        until(server, "explain router1 lan", 1, "FAILED +host .* --allow-target 10.0.0.1:3128");
        until(server, "explain alice net", 1, "FAILED +address .* --allow-route 192.0.2.0/24");
        until(server, "status", 1, "lan has no host");
        try (Running socks = laptop.start(behindProxy("tunnel", "socks"))) {
            socks.awaitLine("com has no address: a name is outside the machine's limits");
        }
        assertThat(connect("db.ziti", 7000)).isZero();
        assertThat(laptop.attempt("getent hosts shop.com").output()).doesNotContain("100.");
        assertThat(laptop.run("nft list ruleset")).doesNotContain("192.0.2.");

        restart("--allow-target", "10.0.0.1:3128", "--allow-name", "*.com", "--allow-route", "192.0.2.0/24")
                .awaitLine(
                        "Limits: targets localhost, 10.0.0.1:3128; names *.ziti, *.com; routes 192.0.2.0/24; no direct paths.");
        up.awaitLine("Connected as alice");

        until(user, "explain lan", 0, "can dial");
        assertThat(connect("shop.com", 7000)).isZero();
        assertThat(connect("192.0.2.9", 7000)).isZero();
    }

    private static Running restart(String... options) {
        until(user, "down", 0, "Disconnected");
        up.finish();
        List<String> command = behindProxy("up", "--home", folder + "/up");
        command.addAll(List.of(options));
        up = laptop.start(command);
        return up;
    }

    @Test
    @Order(6)
    void aRevokedIdentityIsToldToAskAnAdministrator() {
        admin("revoke alice");

        until(user, "status", 1, "identity 'alice' is disabled. Ask an administrator");
        until(user, "explain db", 1, "identity 'alice' is disabled");
    }

    @Test
    @Order(7)
    void downStopsTheTunnelerAndForgetRemovesItsFiles() {
        until(user, "down", 0, "Disconnected");

        assertThat(laptop.run("nft list ruleset")).isEmpty();
        up.finish();
        assertThat(laptop.run("ls /run/ziti-pekko-status")).isEmpty();
        assertThat(folder.resolve("up/identities")).isNotEmptyDirectory();
        until(user, "down --forget --home " + folder + "/up", 0, "(?s)was not running.*deleted");
        assertThat(folder.resolve("up")).doesNotExist();
    }
}
