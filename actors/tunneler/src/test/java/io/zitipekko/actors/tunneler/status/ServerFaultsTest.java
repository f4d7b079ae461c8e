package io.zitipekko.actors.tunneler.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.zitipekko.actors.tunneler.Engine;
import io.zitipekko.actors.tunneler.EngineSettings;
import io.zitipekko.actors.tunneler.host.HostSettings;
import io.zitipekko.actors.tunneler.overlay.Circuit;
import io.zitipekko.actors.tunneler.overlay.Client;
import io.zitipekko.actors.tunneler.overlay.MemoryOverlay;
import io.zitipekko.actors.tunneler.overlay.Protocol;
import io.zitipekko.actors.tunneler.status.ServerTrial.Outcome;
import io.zitipekko.transport.HeldTimeouts;
import io.zitipekko.transport.control.LimitQuestion;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import io.zitipekko.transport.text.RefusalCode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Servers on loopback that accept a connection, and then work or do not. One engine serves their client and their host. */
final class ServerFaultsTest {
    private static final ActorTestKit KIT = ActorTestKit.create(HeldTimeouts.config());
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    /** No other timer has this delay. */
    private static final Duration SILENCE = Duration.ofSeconds(77);

    private final MemoryOverlay alice = new MemoryOverlay(KIT.system(), "alice");
    private final MemoryOverlay host = alice.peer("host");
    private final Engine engine = Engine.start(
            KIT.system(),
            EngineSettings.BARE
                    .withIntercepts()
                    .withHosting(HostSettings.BY_CONFIGS)
                    .withClock(Clock.fixed(Instant.now(), ZoneOffset.UTC)));
    private final ServerSocket server = new ServerSocket(0, 50, LOOPBACK);
    private final BlockingQueue<Integer> received = new LinkedBlockingQueue<>();

    private interface Conduct {
        void with(Socket client) throws IOException;
    }

    ServerFaultsTest() throws IOException {
        engine.add("alice", alice);
        engine.add("host", host);
    }

    @AfterEach
    void stopServer() throws IOException {
        server.close();
    }

    @AfterAll
    static void stop() {
        KIT.shutdownTestKit();
    }

    private void serve(Conduct conduct) {
        new Thread(() -> {
                    while (!server.isClosed()) {
                        try (Socket client = server.accept()) {
                            conduct.with(client);
                        } catch (IOException endedByTheClient) {
                            received.add(-2);
                        }
                    }
                })
                .start();
        intercept("wiki.ziti");
        host.bind("web", "{\"protocol\":\"tcp\",\"address\":\"127.0.0.1\",\"port\":" + server.getLocalPort() + "}");
        await().until(() -> engine.dials().table().named("web").isPresent()
                && !engine.hosted().isEmpty());
    }

    private void intercept(String name) {
        alice.intercept(
                "web",
                "{\"protocols\":[\"tcp\"],\"addresses\":[\"" + name + "\"],\"portRanges\":[{\"low\":80,\"high\":80}]}");
    }

    private Flow<ByteString, ByteString, Circuit> connection() {
        InetSocketAddress any = new InetSocketAddress(LOOPBACK, 80);
        return engine.dials().intercepted(new Client(Protocol.TCP, any, any, "wiki.ziti"));
    }

    private ServerTrial.Result trial(Duration silence, Optional<String> name) {
        return ServerTrial.run(KIT.system(), connection(), silence, name)
                .toCompletableFuture()
                .join();
    }

    /** The silence ends once the server has accepted the connection, and the engine has counted it. */
    private ServerTrial.Result silentTrial() {
        long dialed = engine.status().counters().dialed();
        var trial = ServerTrial.run(KIT.system(), connection(), SILENCE, Optional.empty());
        await().until(() -> engine.status().counters().dialed() > dialed);
        HeldTimeouts.of(KIT.system()).expire(SILENCE);
        return trial.toCompletableFuture().join();
    }

    /** The client's row, then the host's. */
    private List<String> states(TunnelStatus status) {
        TunnelStatus.Dialed dialed = status.identities().get(0).dialed().get(0);
        TunnelStatus.Hosted hosted = status.identities().get(1).hosted().get(0);
        return List.of(dialed.confirmed() ? "ok" : dialed.problem(), hosted.confirmed() ? "ok" : hosted.problem());
    }

    private List<String> checked() {
        return states(engine.checked(CompletableFuture.completedStage(MachineProblems.NONE))
                .toCompletableFuture()
                .join());
    }

    private static Conduct tls(String protocol, String name, Instant issued)
            throws IOException, GeneralSecurityException {
        KeyPair keys = KeyPairs.p256();
        Duration day = Duration.ofDays(1);
        Certificate certificate = CertificateAuthority.selfSignedRoot(
                        CertificateSubject.commonName("company"),
                        KeyPairs.p256(),
                        "company",
                        day.multipliedBy(2),
                        Clock.fixed(issued, ZoneOffset.UTC))
                .issueServer(
                        CertificateSubject.of(
                                "server", keys.getPublic(), AlternativeNames.hosts(List.of(name), List.of())),
                        day);
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        store.setKeyEntry("server", keys.getPrivate(), new char[0], new Certificate[] {certificate});
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(store, new char[0]);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, null);
        return client -> {
            SSLSocket secured = (SSLSocket) context.getSocketFactory().createSocket(client, null, true);
            secured.setEnabledProtocols(new String[] {protocol});
            secured.startHandshake();
        };
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aServerThatHasOnlyEverClosedAtOnceIsInDoubtButNoFault(boolean byReset) {
        serve(client -> {
            client.setSoLinger(byReset, 0);
            await().until(() -> engine.status().counters().dialed() == 1);
        });

        assertThat(trial(SILENCE, Optional.empty()).outcome()).isEqualTo(Outcome.CLOSED);
        await().untilAsserted(() -> assertThat(engine.blocked("host", new LimitQuestion.Host("host", "web", ""))
                        .toCompletableFuture()
                        .join())
                .contains(RefusalCode.CLOSED_AT_ONCE.phrase(), RefusalCode.NEVER_RESPONDED.phrase()));
        await().untilAsserted(() -> assertThat(checked())
                .noneMatch(state -> state.equals("ok") || state.endsWith(RefusalCode.CLOSED_AT_ONCE.phrase())));
    }

    @Test
    void aServerThatClosesUponARequestIsClearedByAResponseAndNotByASilentTrial() {
        serve(client -> {
            if (client.getInputStream().read() == '?') {
                client.getOutputStream().write('!');
            }
        });
        send("?");
        await().untilAsserted(() -> assertThat(checked()).containsOnly("ok"));
        send("x");
        await().untilAsserted(() ->
                assertThat(checked()).allMatch(state -> state.endsWith(RefusalCode.CLOSED_AT_ONCE.phrase())));

        assertThat(silentTrial().outcome()).isEqualTo(Outcome.OPEN);
        await().until(() -> engine.status().counters().dialed() == 3
                && engine.status().counters().open() == 0);
        assertThat(checked()).allMatch(state -> state.endsWith(RefusalCode.CLOSED_AT_ONCE.phrase()));

        send("?");
        await().untilAsserted(() -> assertThat(checked()).containsOnly("ok"));
    }

    /** Waits until the server closes, and then closes too. */
    private void send(String request) {
        Source.single(ByteString.fromString(request))
                .concatMat(Source.<ByteString>maybe(), Keep.right())
                .via(connection())
                .watchTermination((open, ended) -> ended.whenComplete((_, _) -> open.complete(Optional.empty())))
                .to(Sink.ignore())
                .run(KIT.system())
                .toCompletableFuture()
                .join();
    }

    @Test
    void aSilentServerGetsNoByteAndStaysOk() throws InterruptedException {
        serve(client -> received.add(client.getInputStream().read()));

        assertThat(silentTrial().outcome()).isEqualTo(Outcome.OPEN);
        assertThat(received.take()).isNegative();
        await().until(() -> engine.status().counters().open() == 0);
        assertThat(checked()).containsOnly("ok");
    }

    @Test
    void aServerThatGreetsGetsNoClientHelloAndMayThenClose() throws InterruptedException {
        serve(client -> {
            client.getOutputStream().write('!');
            client.shutdownOutput();
            received.add(client.getInputStream().read());
        });

        assertThat(trial(SILENCE, Optional.of("wiki.ziti")).outcome()).isEqualTo(Outcome.OPEN);
        assertThat(received.take()).isNegative();
        assertThat(checked()).containsOnly("ok");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            TLSv1.3 | wiki.ziti        | 0 | GOOD_TLS | ok
            TLSv1.2 | *.ziti           | 0 | OTHER_NAME | the server's certificate is not for wiki.ziti, but for *.ziti
            TLSv1.3 | wiki.example.com | 0 | OTHER_NAME | the server's certificate is not for wiki.ziti, but for wiki.example.com
            TLSv1.2 | wiki.example.com | 0 | OTHER_NAME | the server's certificate is not for wiki.ziti, but for wiki.example.com
            TLSv1.3 | wiki.ziti        | 9 | BAD_TLS  | the server's certificate is only valid from
            """)
    void afterAProgramHasBegunTlsOnlyTheCertificateConfirms(
            String protocol, String name, int daysOld, Outcome outcome, String state)
            throws IOException, GeneralSecurityException {
        serve(tls(protocol, name, Instant.now().minus(Duration.ofDays(daysOld))));

        assertThat(trial(Duration.ZERO, Optional.of("wiki.ziti")).outcome()).isEqualTo(outcome);

        assertThat(states(engine.status())).containsOnly("");
        assertThat(checked()).allMatch(text -> text.startsWith(state));
    }

    @Test
    void aHostThatMayNotConnectTellsOnlyWhatItKnows() throws IOException, GeneralSecurityException {
        serve(tls("TLSv1.3", "wiki.example.com", Instant.now()));
        assertThat(trial(Duration.ZERO, Optional.of("wiki.ziti")).outcome()).isEqualTo(Outcome.OTHER_NAME);

        assertThat(askHost(false)).isEmpty();
        assertThat(askHost(true)).contains("certificate is not for wiki.ziti");
        assertThat(askHost(false)).contains("certificate is not for wiki.ziti");
    }

    private String askHost(boolean mayConnect) {
        String sent = (mayConnect
                        ? new LimitQuestion.Host("host", "web", "")
                        : new LimitQuestion.KnownFault("host", "web"))
                .name();
        return engine.blocked(
                        "host",
                        LimitQuestion.parse(sent.substring(LimitQuestion.INSPECTION.length()))
                                .orElseThrow())
                .toCompletableFuture()
                .join();
    }

    @Test
    void aNewAddressEndsTheVerdictAboutTheOldOne() throws IOException, GeneralSecurityException {
        serve(tls("TLSv1.3", "wiki.example.com", Instant.now()));
        trial(Duration.ZERO, Optional.of("wiki.ziti"));
        assertThat(checked().get(0)).contains("not for wiki.ziti");

        intercept("wiki.example.com");

        await().untilAsserted(() -> assertThat(checked().get(0)).doesNotContain("certificate"));
    }

    @Test
    void aServerWithAnotherProtocolIsNotBlamedForItsCertificate() {
        serve(client -> {
            received.add(client.getInputStream().read(new byte[4096]));
            client.getOutputStream().write("HTTP/1.0 400 Bad Request\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        });

        assertThat(trial(Duration.ZERO, Optional.of("wiki.ziti")).outcome()).isEqualTo(Outcome.OPEN);
    }
}
