package io.zitipekko.overlay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.ConfigFactory;
import io.zitipekko.local.LocalNetwork;
import io.zitipekko.local.NetworkHome;
import io.zitipekko.local.ThirdPartyCa;
import io.zitipekko.sdk.TunnelerView;
import io.zitipekko.sdk.ZitiContext;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.sdk.ZitiOptions;
import io.zitipekko.sdk.auth.ApiSession;
import io.zitipekko.sdk.auth.Credentials;
import io.zitipekko.sdk.dial.DialOptions;
import io.zitipekko.sdk.host.BindOptions;
import io.zitipekko.sdk.login.LoginKind;
import io.zitipekko.sdk.session.ControllerClient;
import io.zitipekko.transport.address.FreePorts;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.Csr;
import io.zitipekko.transport.pki.KeyPairs;
import io.zitipekko.transport.tls.SslContexts;
import io.zitipekko.transport.verified.PeerQuery;
import io.zitipekko.transport.verified.VerifiedPeer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Verified connections with a real controller, between SDKs and the tunnelers of routers. */
@Tag("slow")
final class VerifiedConnectionsIT {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final int PROXY = FreePorts.neighbors(1);

    private static MiniOverlay overlay;
    private static ZitiContext host;
    private static List<URI> controllers;

    @BeforeAll
    static void start() {
        overlay = MiniOverlay.start(home -> {
            addTunneler(home, MiniOverlay.HOST_ROUTER, "mode: host");
            addTunneler(home, MiniOverlay.CLIENT_ROUTER, "mode: proxy\n      services: ['proxied:" + PROXY + "']");
        });
        ZitiIdentityFile file = overlay.network().enrollIdentity(MiniOverlay.HOST, "hosts");
        controllers = file.controllers();
        host = overlay.connect(file);
        overlay.hostEcho(host, MiniOverlay.ECHO);
    }

    @AfterAll
    static void stop() {
        overlay.close();
    }

    @Test
    void sdksVerifyEachOtherByDefault() {
        ZitiContext client = overlay.connect(overlay.client("alice"));

        // On a busy machine the first dial may go on before the controller has answered.
        await().atMost(MiniOverlay.PATIENCE).untilAsserted(() -> {
            try (OverlayCircuit circuit = overlay.open(client, MiniOverlay.ECHO)) {
                circuit.assertEchoes("hello");
                assertThat(circuit.connection().verifiedHost())
                        .contains(new VerifiedPeer(overlay.identityId(MiniOverlay.HOST), MiniOverlay.HOST));
            }
        });
    }

    @Test
    void aPasswordLoginIsVerifiedByItsSessionCertificateUntilItLogsOut() {
        ZitiContext bob = withPassword("bob", LoginKind.OIDC);
        List<X509Certificate> chain =
                MiniOverlay.await(bob.apiSession()).routerIdentity().clientChain();
        PeerQuery query = new PeerQuery(overlay.service(MiniOverlay.ECHO), false, chain);

        try (OverlayCircuit circuit = overlay.open(bob, MiniOverlay.ECHO)) {
            circuit.assertEchoes("hello");
            assertThat(ask(host, query)).map(VerifiedPeer::identityName).contains("bob");
        } finally {
            MiniOverlay.await(bob.close());
        }

        await().until(() -> ask(host, query).isEmpty());
    }

    @ParameterizedTest
    @EnumSource(names = {"OIDC", "LEGACY"})
    void theTokenThatRoutersSeeYieldsNoCertificateThatProvesTheIdentity(LoginKind kind) {
        ZitiContext user = withPassword("user-" + kind, kind);
        ApiSession session = MiniOverlay.await(user.apiSession());
        ControllerClient client =
                new ControllerClient(controllers, SslContexts.client(session.routerIdentity()), MiniOverlay.PATIENCE);
        ObjectNode body = JSON.createObjectNode()
                .put(
                        "csr",
                        Csr.create(CertificateSubject.commonName("router"), AlternativeNames.NONE, KeyPairs.p256())
                                .pem());

        for (ObjectNode request : List.of(body, body.deepCopy().put("refreshToken", session.token()))) {
            JsonNode issued =
                    MiniOverlay.await(client.post("/current-api-session/certificates", request, session.token()));
            List<X509Certificate> chain =
                    Pem.certificates(issued.path("certificate").asText());

            assertThat(ask(host, new PeerQuery(overlay.service(MiniOverlay.ECHO), false, chain)))
                    .isEmpty();
        }
        MiniOverlay.await(user.close());
    }

    @Test
    void aLegacyPasswordLoginConnectsOnlyWithoutVerification() {
        ZitiContext erin = withPassword("erin", LoginKind.LEGACY);

        try (OverlayCircuit circuit = overlay.open(erin, MiniOverlay.ECHO)) {
            circuit.assertEchoes("hello");
            assertThat(circuit.connection().verifiedHost()).isEmpty();
            assertThatThrownBy(() -> MiniOverlay.await(Source.<ByteString>empty()
                            .via(erin.outgoingConnection(MiniOverlay.ECHO, DialOptions.DEFAULTS.withVerified(true)))
                            .runWith(Sink.ignore(), overlay.applications())))
                    .hasMessageContaining("needs OIDC");
        } finally {
            MiniOverlay.await(erin.close());
        }
    }

    @Test
    void theControllerNamesOnlyAllowedPeersAndOnlyToTheOtherEnd() {
        ZitiContext carol = overlay.connect(overlay.client("carol"));
        ZitiContext stranger = overlay.connect(overlay.network().enrollIdentity("stranger"));
        String echo = overlay.service(MiniOverlay.ECHO);
        PeerQuery ofHost = new PeerQuery(echo, true, chain(host));
        PeerQuery ofCarol = new PeerQuery(echo, false, chain(carol));

        assertThat(ask(carol, ofHost)).isPresent();
        assertThat(ask(host, ofCarol)).isPresent();
        assertThat(ask(carol, new PeerQuery(echo, true, chain(carol)))).isEmpty();
        assertThat(ask(host, new PeerQuery(echo, false, chain(stranger)))).isEmpty();
        assertThatThrownBy(() -> ask(stranger, ofHost)).hasMessageContaining("404");
        assertThatThrownBy(() -> ask(carol, ofCarol)).hasMessageContaining("404");

        overlay.management().delete("identities", overlay.identityId("carol"));

        assertThat(ask(host, ofCarol)).isEmpty();
    }

    @Test
    void theTunnelersOfRoutersAreVerifiedEnds() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 50, LOOPBACK)) {
            server.setSoTimeout((int) MiniOverlay.PATIENCE.toMillis());
            hostAtRouter("proxied", "tcp", server.getLocalPort());

            try (OverlayCircuit circuit = overlay.open(overlay.connect(overlay.client("dave")), "proxied");
                    Socket served = server.accept()) {
                circuit.send(ByteString.fromString("from an SDK"));
                circuit.finish();
                assertThat(served.getInputStream().readAllBytes()).asString().isEqualTo("from an SDK");
                assertThat(circuit.connection().verifiedHost())
                        .map(VerifiedPeer::identityName)
                        .contains(NetworkHome.routerName(MiniOverlay.HOST_ROUTER));
            }

            allow(MiniOverlay.CLIENT_ROUTER, "Dial", "proxied");
            for (int dial = 0; dial < 2; dial++) {
                try (Socket client = await().atMost(MiniOverlay.PATIENCE)
                                .ignoreExceptions()
                                .until(() -> new Socket(LOOPBACK, PROXY), Socket::isConnected);
                        Socket served = server.accept()) {
                    client.getOutputStream().write('?');
                    client.shutdownOutput();
                    assertThat(served.getInputStream().readAllBytes())
                            .asString()
                            .isEqualTo("?");
                    served.getOutputStream().write('!');
                    served.shutdownOutput();
                    assertThat(client.getInputStream().readAllBytes())
                            .asString()
                            .isEqualTo("!");
                }
            }
        }
    }

    @Test
    void datagramsReachAUdpServerBehindARoutersTunneler() throws Exception {
        try (DatagramSocket server = new DatagramSocket(0, LOOPBACK)) {
            server.setSoTimeout((int) MiniOverlay.PATIENCE.toMillis());
            hostAtRouter("udp", "udp", server.getLocalPort());
            ZitiContext client = overlay.connect(overlay.client("frank"));
            List<ByteString> datagrams = List.of(ByteString.fromString("?"), ByteString.fromString("x".repeat(8000)));

            for (int dial = 0; dial < 2; dial++) {
                CompletionStage<List<ByteString>> answers = Source.from(datagrams)
                        .concat(Source.never())
                        .via(client.outgoingDatagrams("udp"))
                        .take(datagrams.size())
                        .runWith(Sink.seq(), overlay.applications());
                for (ByteString sent : datagrams) {
                    DatagramPacket packet = new DatagramPacket(new byte[9000], 9000);
                    server.receive(packet);
                    assertThat(packet.getLength()).isEqualTo(sent.size());
                    server.send(packet);
                }
                assertThat(MiniOverlay.await(answers)).isEqualTo(datagrams);
            }
        }
    }

    @Test
    void identitiesOfAThirdPartyCaAreVerifiedWhileItMayLogThemIn() {
        // The host's certificate is registered. The dialer's has an external id, and an RSA key.
        ZitiContext server = overlay.connect(
                ThirdPartyCa.register(overlay.network(), "corporate").identity("corporate-host", "hosts"));
        ThirdPartyCa ca = ThirdPartyCa.register(overlay.network(), "partner");
        ca.claim("COMMON_NAME");
        ca.identityByExternalId("grace", "clients");
        KeyPair rsa = KeyPairs.rsa(2048);
        X509Certificate leaf = ca.authority()
                .issueClient(
                        CertificateSubject.of("grace", rsa.getPublic(), AlternativeNames.NONE), Duration.ofDays(1));
        ZitiContext grace = overlay.connect(overlay.network().keepIdentity("grace", List.of(leaf), rsa.getPrivate()));
        hostGreeting(server, "corporate");

        for (int dial = 0; dial < 2; dial++) {
            assertThat(greeting(grace, "corporate", "corporate-host")).isEqualTo("grace");
        }

        MiniOverlay.await(grace.close());
        PeerQuery ofGrace = new PeerQuery(overlay.service(MiniOverlay.ECHO), false, List.of(leaf));
        assertThat(ask(host, ofGrace)).isPresent();
        overlay.management().patch("cas", ca.id(), JSON.createObjectNode().put("isAuthEnabled", false));
        assertThat(ask(host, ofGrace)).isEmpty();
    }

    @Test
    void endsAreVerifiedByTheirRenewedCertificatesAndKeepTheirConnections() {
        ActorSystem system = renewingAtOnce();
        ZitiContext server = renewing(system, overlay.network().enrollIdentity("renewed-host", "hosts"));
        ZitiContext heidi = renewing(system, overlay.client("heidi"));
        String echo = overlay.service(MiniOverlay.ECHO);
        hostGreeting(server, "renewed");
        assertThat(greeting(heidi, "renewed", "renewed-host")).isEqualTo("heidi");

        try (OverlayCircuit open = overlay.open(heidi, MiniOverlay.ECHO)) {
            PeerQuery oldDialer = new PeerQuery(echo, false, renew(heidi, "heidi"));
            assertThat(greeting(heidi, "renewed", "renewed-host")).isEqualTo("heidi");
            assertThat(ask(host, oldDialer)).isEmpty();

            PeerQuery oldHost = new PeerQuery(echo, true, renew(server, "renewed-host"));
            // The host binds again with its new API session.
            await().atMost(MiniOverlay.PATIENCE)
                    .ignoreExceptions()
                    .untilAsserted(() -> assertThat(greeting(heidi, "renewed", "renewed-host"))
                            .isEqualTo("heidi"));
            assertThat(ask(heidi, oldHost)).isEmpty();

            open.assertEchoes("still open");
        } finally {
            MiniOverlay.await(heidi.close());
            MiniOverlay.await(server.close());
            system.terminate();
        }
    }

    @Test
    void aConnectionResumesAfterBothEndsHaveRenewedTheirCertificates() {
        ZitiOptions resuming = ZitiOptions.DEFAULTS.withResumeTimeout(Duration.ofHours(1));
        ActorSystem system = renewingAtOnce();
        ZitiContext server = MiniOverlay.await(
                ZitiContext.connect(system, overlay.network().enrollIdentity("keeper", "hosts"), resuming, _ -> {}));
        ZitiContext client = MiniOverlay.await(ZitiContext.connect(system, overlay.client("rita"), resuming, _ -> {}));
        try {
            overlay.service("lasting");
            overlay.hostEcho(server, "lasting");
            OverlayCircuit circuit = await().atMost(MiniOverlay.PATIENCE)
                    .ignoreExceptions()
                    .until(() -> overlay.open(client, "lasting"), _ -> true);
            circuit.assertEchoes("before");
            renew(server, "keeper");
            renew(client, "rita");

            overlay.network().stopRouter(MiniOverlay.CLIENT_ROUTER);
            overlay.network().startRouter(MiniOverlay.CLIENT_ROUTER);

            circuit.assertEchoes("after");
            assertThat(TunnelerView.of(client).waiting().counts().resumed()).isNotEmpty();
        } finally {
            MiniOverlay.await(client.close());
            MiniOverlay.await(server.close());
            system.terminate();
            overlay.network().awaitMesh();
        }
    }

    /** By default, an SDK learns of a requested renewal only at its next look, which may be minutes away. */
    private static ActorSystem renewingAtOnce() {
        return ActorSystem.create(
                "renewing",
                ConfigFactory.parseString("ziti.certificates.look-every = 200ms")
                        .withFallback(overlay.applications().settings().config()));
    }

    private static ZitiContext renewing(ActorSystem system, ZitiIdentityFile file) {
        return MiniOverlay.await(ZitiContext.connect(system, file, ZitiOptions.DEFAULTS, _ -> {}));
    }

    /** Has the certificate and its key replaced. Returns the old chain. */
    private static List<X509Certificate> renew(ZitiContext ziti, String name) {
        List<X509Certificate> old = chain(ziti);
        String authenticator = overlay.management()
                .list("authenticators", "identity=\"" + overlay.identityId(name) + "\"")
                .at("/data/0/id")
                .asText();
        overlay.management()
                .create(
                        "authenticators/" + authenticator + "/request-extend",
                        JSON.createObjectNode().put("rollKeys", true));
        await().atMost(MiniOverlay.PATIENCE).until(() -> !chain(ziti).equals(old));
        return old;
    }

    /** Hosts a new service that answers with the name that the dialer has proved. */
    private static void hostGreeting(ZitiContext server, String service) {
        overlay.service(service);
        MiniOverlay.await(server.bind(
                        service, BindOptions.DEFAULTS.withVerified(true).withKeepsTrying(true))
                .to(Sink.foreach(connection -> connection.handleWith(
                        Flow.fromSinkAndSource(
                                Sink.ignore(),
                                Source.single(ByteString.fromString(connection
                                        .verifiedDialer()
                                        .orElseThrow()
                                        .identityName()))),
                        overlay.applications())))
                .run(overlay.applications()));
    }

    private static String greeting(ZitiContext dialer, String service, String hostName) {
        return MiniOverlay.await(Source.<ByteString>empty()
                        .via(dialer.outgoingConnection(service, DialOptions.DEFAULTS.withHost(hostName)))
                        .runWith(Sink.fold(ByteString.emptyByteString(), ByteString::concat), overlay.applications()))
                .utf8String();
    }

    /** Creates a service that requires verification, and waits until a router's tunneler hosts it. */
    private static void hostAtRouter(String name, String protocol, int port) {
        ObjectNode service = JSON.createObjectNode().put("name", name).put("encryptionRequired", true);
        service.putArray("configs")
                .add(config(name, "verified.v1", JSON.createObjectNode()))
                .add(config(
                        name,
                        "host.v1",
                        JSON.createObjectNode()
                                .put("protocol", protocol)
                                .put("address", "127.0.0.1")
                                .put("port", port)));
        service.putArray("roleAttributes").add("dialable");
        String id = overlay.management().create("services", service).path("id").asText();
        allow(MiniOverlay.HOST_ROUTER, "Bind", name);
        LocalNetwork.awaitUntil(
                "the tunneler's terminator",
                () -> !overlay.management()
                        .list("terminators", "binding = \"tunnel\" and service = \"" + id + "\"")
                        .path("data")
                        .isEmpty());
    }

    private static ZitiContext withPassword(String name, LoginKind kind) {
        ZitiIdentityFile file = overlay.client(name);
        overlay.management()
                .create(
                        "authenticators",
                        JSON.createObjectNode()
                                .put("method", "updb")
                                .put("identityId", overlay.identityId(name))
                                .put("username", name + "-login")
                                .put("password", "the-long-password"));
        return MiniOverlay.await(ZitiContext.connect(
                overlay.applications(),
                file,
                new Credentials.Password(name + "-login", "the-long-password"),
                ZitiOptions.DEFAULTS.withLogin(ZitiOptions.DEFAULTS.login().withKind(kind))));
    }

    private static List<X509Certificate> chain(ZitiContext ziti) {
        return MiniOverlay.await(ziti.apiSession()).routerIdentity().clientChain();
    }

    private static Optional<VerifiedPeer> ask(ZitiContext asker, PeerQuery query) {
        ApiSession session = MiniOverlay.await(asker.apiSession());
        ControllerClient client =
                new ControllerClient(controllers, SslContexts.client(session.routerIdentity()), MiniOverlay.PATIENCE);
        JsonNode answer = MiniOverlay.await(client.post(
                "/services/" + query.serviceId() + "/verify-peer",
                JSON.createObjectNode()
                        .put("type", query.hosts() ? "Bind" : "Dial")
                        .put("certificate", Pem.write(query.chain())),
                session.token()));
        return answer.path("allowed").asBoolean()
                ? Optional.of(new VerifiedPeer(
                        answer.path("identityId").asText(),
                        answer.path("identityName").asText()))
                : Optional.empty();
    }

    private static String config(String service, String type, ObjectNode data) {
        ObjectNode config = JSON.createObjectNode()
                .put("name", service + "." + type)
                .put("configTypeId", overlay.management().resolve("config-types", "name:" + type));
        config.set("data", data);
        return overlay.management().create("configs", config).path("id").asText();
    }

    private static void allow(int router, String type, String service) {
        String id = overlay.management().resolve("edge-routers", "name:" + NetworkHome.routerName(router));
        overlay.management().patch("edge-routers", id, JSON.createObjectNode().put("isTunnelerEnabled", true));
        overlay.policy(
                "service-policies",
                service + "-" + type,
                type,
                List.of("@" + id),
                List.of("@" + overlay.management().resolve("services", "name:" + service)));
    }

    static void addTunneler(NetworkHome home, int router, String options) {
        try {
            Path file = home.routerFile(router);
            Files.writeString(
                    file,
                    Files.readString(file)
                            .replace(
                                    "\nlisteners:\n",
                                    "\nlisteners:\n  - binding: tunnel\n    options:\n      " + options + "\n"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
