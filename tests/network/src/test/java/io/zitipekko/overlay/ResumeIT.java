package io.zitipekko.overlay;

import static io.zitipekko.overlay.MiniOverlay.CLIENT_ROUTER;
import static io.zitipekko.overlay.MiniOverlay.ECHO;
import static io.zitipekko.overlay.MiniOverlay.HOST_ROUTER;
import static io.zitipekko.overlay.MiniOverlay.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.zitipekko.actors.tunneler.Engine;
import io.zitipekko.actors.tunneler.EngineSettings;
import io.zitipekko.actors.tunneler.overlay.Client;
import io.zitipekko.actors.tunneler.overlay.Dial;
import io.zitipekko.actors.tunneler.overlay.Protocol;
import io.zitipekko.actors.tunneler.overlay.Service;
import io.zitipekko.actors.tunneler.socks.LocalProxy;
import io.zitipekko.local.NetworkHome;
import io.zitipekko.node.tunnel.SdkOverlay;
import io.zitipekko.sdk.TunnelerView;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.ZitiException;
import io.zitipekko.sdk.ZitiOptions;
import io.zitipekko.transport.address.FreePorts;
import io.zitipekko.transport.resume.Lost;
import io.zitipekko.transport.resume.WaitingConnections;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Resumable connections with real nodes. {@code ResumeTest} has the cases that need simulated time. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
final class ResumeIT {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final int PROXY = FreePorts.neighbors(1);
    /** Far longer than a test waits, so that a timeout cannot pass for another end. */
    private static final ZitiOptions RESUMING = ZitiOptions.DEFAULTS.withResumeTimeout(Duration.ofHours(1));

    private static final long SOME = 256 << 10;

    private static MiniOverlay overlay;

    @BeforeAll
    static void start() {
        overlay = MiniOverlay.start(
                2,
                true,
                home -> VerifiedConnectionsIT.addTunneler(
                        home, CLIENT_ROUTER, "mode: proxy\n      services: ['echo:" + PROXY + "']"));
        host(MiniOverlay.HOST, ECHO, RESUMING);
    }

    @AfterAll
    static void stop() {
        if (overlay != null) {
            overlay.close();
        }
    }

    private static ZitiContext host(String name, String service, ZitiOptions options) {
        overlay.service(service);
        ZitiContext host = overlay.connect(overlay.network().enrollIdentity(name, "hosts"), options);
        overlay.hostEcho(host, service);
        return host;
    }

    private static ZitiContext client(String name) {
        return overlay.connect(overlay.client(name), RESUMING);
    }

    private static OverlayCircuit echoing(ZitiContext client, String service) {
        OverlayCircuit circuit =
                await().atMost(PATIENCE).ignoreExceptions().until(() -> overlay.open(client, service), _ -> true);
        circuit.assertEchoes("before");
        return circuit;
    }

    private static WaitingConnections waiting(ZitiContext ziti) {
        return TunnelerView.of(ziti).waiting();
    }

    private static void restart(int router) {
        overlay.network().stopRouter(router);
        overlay.network().startRouter(router);
    }

    private static void disable(String identity) {
        overlay.management()
                .call(
                        "POST",
                        "/identities/" + overlay.identityId(identity) + "/disable",
                        JSON.createObjectNode().put("durationMinutes", 0));
    }

    private static List<JsonNode> tagsOfCircuits() {
        return overlay.management().listFabric("circuits", "true limit 500").findValues("tags");
    }

    private static void assertEchoes(Socket socket) throws IOException {
        socket.setSoTimeout((int) PATIENCE.toMillis());
        socket.getOutputStream().write('e');
        assertThat(socket.getInputStream().read()).isEqualTo('e');
    }

    @Test
    void connectionsOfSdksAndRoutersOutliveTheRestartOfTheRouterAtTheirOtherEnd() throws IOException {
        String router = overlay.management().resolveRouter("name:" + NetworkHome.routerName(CLIENT_ROUTER));
        overlay.management()
                .patch("edge-routers", router, JSON.createObjectNode().put("isTunnelerEnabled", true));
        overlay.policy("service-policies", "proxy", "Dial", List.of("@" + router), List.of("#dialable"));
        // Another host of the service must get none of the resumes.
        ZitiContext other = host("other-host", ECHO, RESUMING);
        ZitiContext client = client("alice");
        echoing(client, ECHO).close();
        EchoTraffic traffic = EchoTraffic.start(overlay.applications(), client, ECHO);
        try (Socket proxied = await().atMost(PATIENCE)
                .ignoreExceptions()
                .until(() -> new Socket(LOOPBACK, PROXY), Socket::isConnected)) {
            assertEchoes(proxied);

            restart(HOST_ROUTER);

            assertEchoes(proxied);
            traffic.awaitProgress(SOME);
        }
        assertThat(tagsOfCircuits()).anySatisfy(tags -> {
            assertThat(tags.path("resumes").asText())
                    .isEqualTo(traffic.connection().circuitId());
            assertThat(tags.path("verified").asBoolean()).isTrue();
        });
        assertThat(overlay.network()
                        .router(CLIENT_ROUTER)
                        .running()
                        .metrics()
                        .report()
                        .getIntValuesMap())
                .hasEntrySatisfying(
                        "connections.resumed.path_lost",
                        count -> assertThat(count).isGreaterThanOrEqualTo(2));

        restart(CLIENT_ROUTER);

        traffic.awaitProgress(SOME);
        traffic.stopAndVerify();
        assertThat(waiting(other).counts().lost()).doesNotContainKey(Lost.TIMEOUT);
        MiniOverlay.await(other.close());
    }

    @Test
    void aServiceThatARouterHostsOutlivesAllButThatRoutersRestart() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 50, LOOPBACK)) {
            ObjectNode terminator = JSON.createObjectNode()
                    .put("service", overlay.service("plain"))
                    .put("router", overlay.management().resolveRouter("name:" + NetworkHome.routerName(HOST_ROUTER)))
                    .put("binding", "edge_transport")
                    .put("address", "tcp:127.0.0.1:" + server.getLocalPort());
            overlay.management().create("terminators", terminator);
            ZitiContext client = client("bob");
            OverlayCircuit circuit =
                    await().atMost(PATIENCE).ignoreExceptions().until(() -> overlay.open(client, "plain"), _ -> true);
            try (Socket served = server.accept()) {
                served.setSoTimeout((int) PATIENCE.toMillis());
                circuit.send(ByteString.fromString("1"));
                assertThat(served.getInputStream().read()).isEqualTo('1');

                restart(CLIENT_ROUTER);
                circuit.send(ByteString.fromString("2"));
                assertThat(served.getInputStream().read()).isEqualTo('2');

                restart(HOST_ROUTER);
                circuit.assertEnds("its host's process has ended");
            }
        }
    }

    @Test
    void aConnectionResumesAfterItsServiceWasRenamed() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 50, LOOPBACK)) {
            String service = overlay.service("before");
            overlay.management()
                    .create(
                            "terminators",
                            JSON.createObjectNode()
                                    .put("service", service)
                                    .put(
                                            "router",
                                            overlay.management()
                                                    .resolveRouter("name:" + NetworkHome.routerName(HOST_ROUTER)))
                                    .put("binding", "edge_transport")
                                    .put("address", "tcp:127.0.0.1:" + server.getLocalPort()));
            ZitiContext client = client("renate");
            List<String> seen = new CopyOnWriteArrayList<>();
            client.serviceChanges(List.of())
                    .to(Sink.foreach(now -> now.services().forEach(each -> seen.add(each.name()))))
                    .run(overlay.applications());
            OverlayCircuit circuit =
                    await().atMost(PATIENCE).ignoreExceptions().until(() -> overlay.open(client, "before"), _ -> true);
            try (Socket served = server.accept()) {
                served.setSoTimeout((int) PATIENCE.toMillis());
                await().atMost(PATIENCE).until(() -> seen.contains("before"));
                overlay.management()
                        .patch("services", service, JSON.createObjectNode().put("name", "after"));
                await().atMost(PATIENCE).until(() -> seen.contains("after"));

                restart(CLIENT_ROUTER);

                circuit.send(ByteString.fromString("1"));
                assertThat(served.getInputStream().read()).isEqualTo('1');
            }
        }
    }

    @Test
    void aTunnelerReachesAServiceThatItKnowsByItsFormerName() {
        host("host-of-former", "former", RESUMING);
        ZitiContext client = client("frieda");
        SdkOverlay tunneler = SdkOverlay.following(overlay.applications(), client);
        Service former = await().atMost(PATIENCE)
                .until(() -> listed(tunneler, "former"), Optional::isPresent)
                .orElseThrow();
        echoing(client, "former");
        overlay.management()
                .patch("services", former.id(), JSON.createObjectNode().put("name", "latter"));
        await().atMost(PATIENCE).until(() -> listed(tunneler, "latter").isPresent());
        InetSocketAddress address = new InetSocketAddress(LOOPBACK, 80);
        Client program = new Client(Protocol.TCP, address, address, "former.ziti");

        assertThat(Source.single(ByteString.fromString("1"))
                        .concat(Source.never())
                        .via(tunneler.dial(
                                new Dial(former, program, ByteString.emptyByteString(), "", Optional.empty())))
                        .runWith(Sink.head(), overlay.applications()))
                .succeedsWithin(PATIENCE)
                .isEqualTo(ByteString.fromString("1"));
    }

    private static Optional<Service> listed(SdkOverlay tunneler, String name) {
        return tunneler.catalog().services().stream()
                .filter(service -> service.name().equals(name))
                .findFirst();
    }

    @Test
    void aDialerThatLosesAccessEndsTheConnectionAtBothEnds() {
        ZitiContext host = host("host-of-carol", "carols", RESUMING);
        OverlayCircuit circuit = echoing(client("carol"), "carols");

        disable("carol");

        circuit.assertEnds("its dialer is disabled");
        await().atMost(PATIENCE).until(() -> waiting(host).counts().lost().equals(Map.of(Lost.ACCESS_LOST, 1L)));
    }

    @Test
    void endsThatLoseAccessWhileTheyAreAwayCannotResumeAndNobodyWaitsForThem() {
        ZitiContext host = host("host-of-dave", "daves", RESUMING);
        host("host-of-erin", "erins", RESUMING);
        OverlayCircuit ofDave = echoing(client("dave"), "daves");
        ZitiContext erin = client("erin");
        OverlayCircuit ofErin = echoing(erin, "erins");
        overlay.network().stopRouter(CLIENT_ROUTER);
        try {
            await().atMost(PATIENCE).until(() -> !waiting(host).reconnecting().isEmpty());

            disable("dave");
            disable("host-of-erin");

            await().atMost(PATIENCE).until(() -> waiting(host).counts().lost().equals(Map.of(Lost.ACCESS_LOST, 1L)));
        } finally {
            overlay.network().startRouter(CLIENT_ROUTER);
        }
        ofDave.assertEnds("its dialer is disabled");
        ofErin.assertEnds("its host is disabled");
        assertThat(waiting(erin).counts().lost()).isEqualTo(Map.of(Lost.ACCESS_LOST, 1L));
    }

    @Test
    void aConnectionWhoseGrantExpiresWhileItWaitsDoesNotResume() {
        host("host-of-gil", "gils", RESUMING);
        ZitiContext gil = overlay.connect(overlay.network().enrollIdentity("gil"), RESUMING);
        ObjectNode grant = JSON.createObjectNode()
                .put("identityId", overlay.identityId("gil"))
                .put("serviceId", overlay.management().resolve("services", "gils"))
                .put("reason", "test");
        String longer = overlay.management()
                .create("grants", grant.put("durationSeconds", 3600))
                .path("id")
                .asText();
        OverlayCircuit circuit = echoing(gil, "gils");

        // Both, because a grant gives each router of its service.
        overlay.network().stopRouter(CLIENT_ROUTER);
        overlay.network().stopRouter(HOST_ROUTER);
        try {
            await().atMost(PATIENCE).until(() -> !waiting(gil).reconnecting().isEmpty());
            overlay.management().create("grants", grant.put("durationSeconds", 1));
            overlay.management().delete("grants", longer);
            await().atMost(PATIENCE)
                    .until(() -> overlay.management().get("grants").isEmpty());
        } finally {
            overlay.network().startRouter(HOST_ROUTER);
            overlay.network().startRouter(CLIENT_ROUTER);
        }

        circuit.assertEnds("its grant has expired");
        assertThat(waiting(gil).counts().lost()).isEqualTo(Map.of(Lost.ACCESS_LOST, 1L));
        overlay.network().awaitMesh();
    }

    @Test
    void aHostWhoseMachineClosesItsChannelIsNotWaitedFor() {
        ZitiContext client = client("frank");
        OverlayCircuit circuit = echoing(client, ECHO);

        overlay.routerWire(HOST_ROUTER).cut(Relay.EDGE);
        try {
            circuit.assertEnds("its host looks like a killed process");
        } finally {
            overlay.routerWire(HOST_ROUTER).heal(Relay.EDGE);
        }

        assertThat(waiting(client).counts().lost()).isEqualTo(Map.of(Lost.PEER_GONE, 1L));
        await().atMost(PATIENCE)
                .until(() -> overlay.network()
                                .router(CLIENT_ROUTER)
                                .running()
                                .metrics()
                                .report()
                                .getIntValuesOrThrow("connections.lost.peer_gone")
                        > 0);
    }

    @Test
    void aDialerThatOnlyWaitsForDataNoticesAFrozenRouter() {
        ZitiContext client = client("judy");
        OverlayCircuit circuit = echoing(client, ECHO);

        overlay.routerWire(CLIENT_ROUTER).freeze(Relay.EDGE);
        try {
            // The channel itself is given up only after more than ten seconds.
            await().atMost(Duration.ofSeconds(9))
                    .until(() -> !waiting(client).reconnecting().isEmpty());
        } finally {
            overlay.routerWire(CLIENT_ROUTER).heal(Relay.EDGE);
        }

        circuit.assertEchoes("after");
    }

    @Test
    void aTunnelerHoldsNewConnectionsUntilRouterAndHostAreBackButNotThoseThatWereGivenUp() throws IOException {
        String config = overlay.management()
                .create("configs", (ObjectNode)
                        JSON.readTree("""
                        {"name": "held", "configTypeId": "%s", "data": {"protocols": ["tcp"],
                         "addresses": ["held.ziti"], "portRanges": [{"low": 80, "high": 80}]}}""".formatted(overlay.management().resolve("config-types", "name:intercept.v1"))))
                .path("id")
                .asText();
        ObjectNode configs = JSON.createObjectNode();
        configs.putArray("configs").add(config);
        overlay.management().patch("services", overlay.service("held"), configs);
        ZitiContext host = overlay.connect(overlay.network().enrollIdentity("late-host", "hosts"));
        ZitiContext client = client("kim");
        try (Engine engine = Engine.start(overlay.applications(), EngineSettings.BARE.withIntercepts())) {
            engine.add("kim", SdkOverlay.following(overlay.applications(), client));
            await().atMost(PATIENCE)
                    .until(() -> engine.dials().table().named("held").isPresent());
            var proxy = LocalProxy.open(overlay.applications(), engine.dials(), 0, Optional.of("secret"));
            int port = URI.create(MiniOverlay.await(proxy).pacUrl()).getPort();
            List<String> received = new CopyOnWriteArrayList<>();
            overlay.routerWire(CLIENT_ROUTER).cut(Relay.EDGE);
            try (Socket patient = post(port, "patient")) {
                try {
                    await().until(() -> engine.status().counters().open() == 1);
                    assertThat(overlay.refusal(client, "held"))
                            .as("an application's dial")
                            .isNotNull();
                    try (Socket impatient = post(port, "impatient")) {
                        await().until(() -> engine.status().counters().open() == 2);
                        impatient.shutdownOutput();
                        assertThat(impatient.getInputStream().readAllBytes())
                                .asString()
                                .startsWith("HTTP/1.1 5");
                    }
                } finally {
                    overlay.routerWire(CLIENT_ROUTER).heal(Relay.EDGE);
                }
                await().atMost(PATIENCE)
                        .until(() -> overlay.refusal(client, "held") instanceof ZitiException refusal
                                && refusal.kind() == ZitiException.Kind.NO_HOST);

                host.bind("held")
                        .runForeach(
                                connection -> connection.handleWith(
                                        Flow.fromSinkAndSource(
                                                Sink.foreach(bytes -> received.add(bytes.utf8String())),
                                                Source.single(ByteString.fromString("HTTP/1.1 204 Done\r\n\r\n"))),
                                        overlay.applications()),
                                overlay.applications());

                assertThat(patient.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 204");
                await().untilAsserted(() -> assertThat(String.join("", received))
                        .endsWith("\r\n\r\npatient")
                        .doesNotContain("impatient"));
            }
        }
    }

    private static Socket post(int proxy, String body) throws IOException {
        Socket socket = new Socket(LOOPBACK, proxy);
        socket.setSoTimeout((int) PATIENCE.toMillis());
        String request = "POST http://held.ziti/ HTTP/1.1\r\nProxy-Authorization: Basic YTpzZWNyZXQ=\r\n"
                + "Content-Length: " + body.length() + "\r\n\r\n" + body;
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    @Test
    void aCircuitThatAnOperatorRemovesDoesNotComeBack() {
        OverlayCircuit circuit = echoing(client("grace"), ECHO);

        overlay.management()
                .fabric(
                        "DELETE",
                        "/circuits/" + circuit.connection().circuitId(),
                        JSON.createObjectNode().put("immediate", true));

        circuit.assertEnds("an operator has removed it");
    }

    @Test
    void aConnectionResumesOnlyIfBothEndsHaveTheOption() {
        ZitiOptions plain = ZitiOptions.DEFAULTS.withResumeTimeout(Duration.ZERO);
        host("plain-host", "classic", plain);
        OverlayCircuit toPlainHost = echoing(client("heidi"), "classic");
        OverlayCircuit ofPlainClient = echoing(overlay.connect(overlay.client("ivan"), plain), ECHO);

        restart(HOST_ROUTER);

        toPlainHost.assertEnds("its host has turned resuming off");
        ofPlainClient.assertEnds("its dialer has turned resuming off");
    }
}
