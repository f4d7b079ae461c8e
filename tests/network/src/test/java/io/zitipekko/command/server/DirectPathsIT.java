package io.zitipekko.command.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.zitipekko.overlay.Commands;
import io.zitipekko.overlay.DirectEcho;
import io.zitipekko.overlay.MiniOverlay;
import io.zitipekko.overlay.OverlayCircuit;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.ZitiOptions;
import io.zitipekko.sdk.host.BindOptions;
import io.zitipekko.transport.address.FreePorts;
import io.zitipekko.transport.direct.PathReport;
import io.zitipekko.transport.xgress.PathNotice;
import io.zitipekko.tunneler.diagnosis.DialSelection;
import io.zitipekko.tunneler.diagnosis.TrialDial;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Direct paths on a new {@code server}: who can refuse them, and where they show. Each test has its own service and client. */
class DirectPathsIT {
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    static Path folder;

    private static Commands cli;
    private static Commands.Background server;
    private static ActorSystem<Void> system;
    private static ZitiContext host;

    private final List<ZitiContext> clients = new ArrayList<>();

    @BeforeAll
    static void start() throws IOException {
        cli = new Commands(folder);
        server = cli.server(folder.resolve("net"), "--address", "localhost:" + FreePorts.neighbors(1))
                .serving();
        system = ActorSystem.create(Behaviors.empty(), "direct-paths");
        host = MiniOverlay.await(ZitiContext.connect(system, enroll("db1"), ZitiOptions.DEFAULTS));
    }

    @AfterAll
    static void stop() {
        host.close();
        system.terminate();
        server.close();
    }

    @AfterEach
    void logOut() {
        clients.forEach(ZitiContext::close);
    }

    private static Path enroll(String name) throws IOException {
        String token = cli.run("invite", name).strip().substring("ziti-pekko up ".length());
        cli.run("up", token, "--enroll-only", "--home", folder.resolve(name).toString());
        try (Stream<Path> files = Files.list(folder.resolve(name).resolve("identities"))) {
            return files.filter(file -> file.toString().endsWith(".json"))
                    .findAny()
                    .orElseThrow();
        }
    }

    /** Returns the identity file of its client, which has the service's name. */
    private static Path expose(String service) throws IOException {
        Path file = enroll(service);
        cli.run("expose", service, "--on", "db1", "--to", "7", "--allow", service);
        MiniOverlay.await(host.bind(service, BindOptions.DEFAULTS.withKeepsTrying(true))
                .to(Sink.foreach(connection -> connection.handleWith(Flow.create(), system)))
                .run(system));
        return file;
    }

    private ZitiContext connect(Path file) throws IOException {
        ZitiContext ziti = MiniOverlay.await(ZitiContext.connect(system, file, ZitiOptions.DEFAULTS));
        clients.add(ziti);
        return ziti;
    }

    private static OverlayCircuit open(ZitiContext client, String service) {
        return MiniOverlay.await(OverlayCircuit.open(system, client, service));
    }

    private static ConditionFactory soon() {
        return await().atMost(MiniOverlay.PATIENCE).pollInterval(Duration.ofMillis(50));
    }

    @Test
    void theSdkGoesDirectAtItsDefaultsAndTheHistoryHasEveryByte() throws IOException {
        ZitiContext client = connect(expose("dump"));
        OverlayCircuit circuit = open(client, "dump");
        long sent = DirectEcho.awaitDirect(client, "dump", circuit);
        String block = "x".repeat(1 << 20);
        for (int i = 0; i < 10; i++, sent += block.length()) {
            circuit.assertEchoes(block);
        }
        circuit.close();
        circuit.assertEnds("both ends have finished");

        PathReport truth = DirectEcho.finalReport(client, "dump");
        assertThat(truth.directBytes()).as(truth.whyNot()).isGreaterThan(sent);
        long payload = sent;
        soon().untilAsserted(() -> {
            JsonNode record = JSON.readTree(cli.run("history", "--service", "dump", "--kind", "connection", "-j"))
                    .at("/data/records/0");
            assertThat(record.path("bytesDirect").asLong()).isEqualTo(truth.directBytes());
            // The history also counts the handshake and the encryption.
            assertThat(record.path("bytesSent").asLong()).isBetween(payload, payload + payload / 100);
            assertThat(record.path("bytesReceived").asLong()).isBetween(payload, payload + payload / 100);
        });
        assertThat(cli.run("history", "--service", "dump")).containsPattern("verified, \\d+ MB direct");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "network; direct off; the network has direct paths off",
                "refusing; expose refusing --no-direct; the service refuses direct paths",
                "pinned; expose pinned --via router1; the service must pass certain routers"
            })
    void aRefusalMovesOpenConnectionsToTheRoutersAndKeepsNewOnesThere(String service, String command, String reason)
            throws IOException {
        Path file = expose(service);
        ZitiContext client = connect(file);
        OverlayCircuit open = open(client, service);
        DirectEcho.awaitDirect(client, service, open);
        try {
            cli.run(command.split(" "));

            // Without traffic nothing but the controller's notice can tell the ends.
            for (ZitiContext end : List.of(client, host)) {
                soon().until(() -> DirectEcho.report(end, service).whyNot().contains("while it was open"));
            }
            long direct = DirectEcho.report(client, service).directBytes();
            OverlayCircuit later = open(client, service);
            for (int i = 0; i < 20; i++) {
                open.assertEchoes("still open");
                later.assertEchoes("routed");
            }
            assertThat(DirectEcho.report(client, service).directBytes()).isEqualTo(direct);
            assertThat(DirectEcho.report(client, service).whyNot()).startsWith(reason);
            assertThat(cli.run("ping", service, "-i", file.toString())).contains("Path: routed: " + reason);
            assertThat(cli.attempt("explain", service, service).out()).contains("Path: routed: " + reason);
        } finally {
            cli.run("direct", "on");
        }
    }

    @Test
    void theSwitchShowsInStatusAndInTheHistory() {
        assertThat(cli.run("direct")).startsWith("Direct paths are on.");
        assertThat(cli.run("direct", "off")).startsWith("Direct paths are off.");
        String status = cli.attempt("status").out();
        assertThat(cli.run("direct", "on")).startsWith("Direct paths are on.");

        assertThat(status).containsPattern("off +direct paths .*ziti-pekko direct on");
        assertThat(cli.attempt("status").out()).containsPattern("ok +direct paths +on");
        assertThat(cli.refusal("direct", "maybe")).contains("expected: on or off");
        soon().untilAsserted(() -> assertThat(cli.run("history", "--kind", "change"))
                .contains("turned direct paths off", "turned direct paths on"));
    }

    @Test
    void aServiceKeepsItsRefusalThroughOtherChangesAndAnExport() throws IOException {
        cli.run("expose", "kept", "--on", "db1", "--to", "7", "--no-direct", "--no-verified");
        cli.run("expose", "kept", "--to", "8");
        Path file = Files.writeString(folder.resolve("network.yml"), cli.run("export"));

        assertThat(Files.readString(file)).contains("direct: false", "verified: false");
        Files.writeString(file, Files.readString(file).replace("direct: false", "direct: true"));
        assertThat(cli.attempt("plan", file.toString()).out()).contains("kept", "direct");
    }

    @Test
    void anOwnerRefusesForTheMachine() throws IOException {
        Path file = expose("owned");
        int port = FreePorts.neighbors(1);
        try (Commands.Background proxy = cli.start("proxy", "owned:" + port, "-i", file.toString(), "--no-direct");
                Socket program = soon().ignoreExceptions()
                        .until(() -> new Socket(InetAddress.getLoopbackAddress(), port), Socket::isConnected)) {
            for (int i = 0; i < 20; i++) {
                program.getOutputStream().write(i);
                assertThat(program.getInputStream().read()).as(proxy.err()).isEqualTo(i);
            }

            assertThat(DirectEcho.report(host, "owned"))
                    .extracting(PathReport::whyNot, PathReport::directBytes)
                    .containsExactly("the other end has direct paths turned off", 0L);
        }
        String home = folder.resolve("owned").toString();
        cli.run("up", "--enroll-only", "--home", home, "--no-direct");
        assertThat(cli.run("up", "--enroll-only", "--home", home)).contains("no direct paths");
        assertThat(cli.run("up", "--enroll-only", "--home", home, "--direct")).doesNotContain("no direct paths");
    }

    @Test
    void anAdministratorsExplainAsksTheClientsTunneler() throws IOException {
        Path file = expose("asked");
        int port = FreePorts.neighbors(1);
        try (Commands.Background tunneler = cli.start("tunnel", "proxy", "asked:" + port, "-i", file.toString());
                Socket program = soon().ignoreExceptions()
                        .until(() -> new Socket(InetAddress.getLoopbackAddress(), port), Socket::isConnected)) {
            soon().until(() -> {
                program.getOutputStream().write(1);
                return program.getInputStream().read() == 1
                        && DirectEcho.report(host, "asked").directBytes() > 0;
            });

            assertThat(cli.attempt("explain", "asked", "asked").out())
                    .as(tunneler.err())
                    .containsPattern("Path: .*direct to .* routed\\), says the client");
        }
    }

    @Test
    void pingMeasuresTheDirectPath() throws IOException {
        assertThat(cli.run("ping", "pinged", "-i", expose("pinged").toString()))
                .containsPattern("the same host, directly +[\\d.]+ ?ms")
                .contains("its data takes the direct path");
    }

    @Test
    void pingLeavesNoConnectionOpenInARunningClient() throws IOException {
        ZitiContext client = connect(expose("tidy"));

        assertThat(new TrialDial(client, "tidy", DialSelection.DEFAULT).ping().directTime())
                .isPresent();

        soon().until(() -> DirectEcho.report(host, "tidy").open() == 0);
    }

    /** Returns a client that has a path to the host, and no connection. */
    private ZitiContext neighbor(String service) throws IOException {
        ZitiContext client = connect(expose(service));
        OverlayCircuit first = open(client, service);
        DirectEcho.awaitDirect(client, service, first);
        finish(first);
        return client;
    }

    private static void finish(OverlayCircuit circuit) {
        circuit.close();
        circuit.assertEnds("both ends have finished");
    }

    @Test
    void aConnectionStartsOnTheOpenPathAndHasItsOwnRecord() throws IOException {
        ZitiContext client = neighbor("brief");
        long before = DirectEcho.finalReport(client, "brief").directBytes();

        finish(DirectEcho.startDirect(client, "brief", () -> open(client, "brief")));

        long all = DirectEcho.finalReport(client, "brief").directBytes();
        soon().untilAsserted(() -> {
            JsonNode records = JSON.readTree(cli.run("history", "--service", "brief", "--kind", "connection", "-j"))
                    .at("/data/records");
            assertThat(records.findValues("bytesDirect").stream()
                            .mapToLong(JsonNode::asLong)
                            .sum())
                    .isEqualTo(all)
                    .isGreaterThan(before);
            assertThat(records)
                    .anySatisfy(record -> assertThat(record.path("bytesSent").asLong()
                                    + record.path("bytesReceived").asLong())
                            .isPositive()
                            .isEqualTo(record.path("bytesDirect").asLong()));
        });
    }

    @Test
    void aReceiptWaitsUntilTheFirstLeaseHasEndedEvenIfItsCircuitHasClosed() throws IOException {
        ZitiContext client = neighbor("leaver");
        long renewed = System.nanoTime();
        long beforeLease;
        // These connections renew nothing, and the last one is too late for the wait that the first connection has
        // caused.
        do {
            beforeLease = System.nanoTime();
            finish(DirectEcho.startDirect(client, "leaver", () -> open(client, "leaver")));
        } while (beforeLease - renewed < Duration.ofMillis(500).toNanos());

        assertThat(cli.run("revoke", "leaver")).contains("confirmed");

        assertThat(Duration.ofNanos(System.nanoTime() - beforeLease)).isGreaterThan(PathNotice.LEASE_TIME);
    }
}
