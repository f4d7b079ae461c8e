package io.zitipekko.actors.tunneler.health;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.zitipekko.actors.tunneler.allow.AllowList;
import io.zitipekko.actors.tunneler.allow.AllowedTargets;
import io.zitipekko.actors.tunneler.config.HealthCheck;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.dial.TcpDialer;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import io.zitipekko.transport.tls.SystemRoots;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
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
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.apache.pekko.actor.ActorSystem;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Health checks of a server on loopback, whose certificate comes from a company's own authority. */
final class ServerProbesTest {
    private static final Duration DAY = Duration.ofDays(1);
    /** The first handshake of a JVM takes seconds on a busy machine. */
    private static final Duration PATIENT = Duration.ofSeconds(30);

    private final ActorSystem system = ActorSystem.create("server-probes");
    private final CertificateAuthority company = authority("company");
    private final AtomicReference<CertificateAuthority> trusted = new AtomicReference<>(company);
    private final ServerProbes probes = new ServerProbes(
            new AllowedTargets(AllowList.OPEN, TcpDialer.get(system)),
            Runnable::run,
            () -> SystemRoots.under(List.of(trusted.get().certificate())));
    private HttpsServer server;

    private static CertificateAuthority authority(String name) {
        return CertificateAuthority.selfSignedRoot(
                CertificateSubject.commonName(name), KeyPairs.p256(), name, DAY, Clock.systemUTC());
    }

    @BeforeEach
    void start() throws IOException, GeneralSecurityException {
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(underCompany()));
        server.createContext("/health", exchange -> {
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
    }

    private SSLContext underCompany() throws IOException, GeneralSecurityException {
        KeyPair keys = KeyPairs.p256();
        Certificate certificate = company.issueServer(
                CertificateSubject.of(
                        "localhost", keys.getPublic(), AlternativeNames.hosts(List.of("localhost"), List.of())),
                DAY);
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        store.setKeyEntry("server", keys.getPrivate(), new char[0], new Certificate[] {certificate});
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(store, new char[0]);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, null);
        return context;
    }

    @AfterEach
    void stop() {
        server.stop(0);
        system.terminate();
    }

    private Optional<String> failure() {
        String url = "https://localhost:" + server.getAddress().getPort() + "/health";
        return probes.look(new HealthCheck(new HealthCheck.Http(url, "GET", "", 200, ""), DAY, PATIENT, List.of()))
                .toCompletableFuture()
                .join();
    }

    @Test
    void aSystemThatWouldOpenWholeConnectionsRunsOnlyTheChecksOfTheConfig() {
        AllowedTargets any = new AllowedTargets(AllowList.OPEN, TcpDialer.get(system));
        ServerProbes loud = new ServerProbes(any, Runnable::run, SystemRoots::trust, () -> false);
        ServerProbes quiet = new ServerProbes(any, Runnable::run, SystemRoots::trust, () -> true);
        HealthCheck automatic = HealthCheck.automatic(
                new TransportAddress("tcp", "127.0.0.2", server.getAddress().getPort()), PATIENT);
        HealthCheck configured = new HealthCheck(automatic.probe(), DAY, PATIENT, List.of());

        assertThat(loud.look(automatic))
                .failsWithin(PATIENT)
                .withThrowableThat()
                .withCauseInstanceOf(ServerProbes.Unsupported.class);
        assertThat(loud.look(configured).toCompletableFuture().join()).isPresent();
        assertThat(quiet.look(automatic).toCompletableFuture().join()).isPresent();
    }

    private Optional<String> failureWithinLimits(String user, String path) {
        int port = server.getAddress().getPort();
        server.createContext("/moved", exchange -> {
            exchange.getResponseHeaders()
                    .add("Location", exchange.getRequestURI().getQuery());
            exchange.sendResponseHeaders(302, -1);
            exchange.close();
        });
        server.createContext("/private", exchange -> {
            boolean known = "Basic bW9uaXRvcjpzZWNyZXQ="
                    .equals(exchange.getRequestHeaders().getFirst("Authorization"));
            exchange.sendResponseHeaders(known ? 200 : 401, -1);
            exchange.close();
        });
        ServerProbes limited = new ServerProbes(
                new AllowedTargets(AllowList.parse("--allow-target=localhost:" + port), TcpDialer.get(system)),
                Runnable::run,
                () -> SystemRoots.under(List.of(company.certificate())));
        String url = "https://" + user + "localhost:" + port + path;
        return limited.look(new HealthCheck(new HealthCheck.Http(url, "GET", "", 200, ""), DAY, PATIENT, List.of()))
                .toCompletableFuture()
                .join();
    }

    @Test
    void aCheckFollowsARedirectWithThePasswordOfItsUrl() {
        assertThat(failureWithinLimits("monitor:secret@", "/moved?/private")).isEmpty();
    }

    @Test
    void aRedirectBeyondTheLimitsIsNamed() {
        assertThat(failureWithinLimits("", "/moved?http://127.0.0.1:1/"))
                .get()
                .asString()
                .contains("--allow-target 127.0.0.1:1");
    }

    @Test
    void aServerThatEchoesTheRequestIsNotQuoted() throws IOException {
        ServerProbes open = new ServerProbes(
                new AllowedTargets(AllowList.OPEN, TcpDialer.get(system)),
                system.classicSystem().dispatcher(),
                () -> SystemRoots.under(List.of(company.certificate())));
        try (ServerSocket echo = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String url = "http://127.0.0.1:" + echo.getLocalPort() + "/";
            var failure = open.look(new HealthCheck(
                    new HealthCheck.Http(url + "?token=hunter2", "GET", "", 200, ""), DAY, PATIENT, List.of()));
            try (Socket asked = echo.accept()) {
                String line = new BufferedReader(new InputStreamReader(asked.getInputStream(), StandardCharsets.UTF_8))
                        .readLine();
                asked.getOutputStream().write((line + "\r\n").getBytes(StandardCharsets.UTF_8));

                assertThat(failure.toCompletableFuture().join()).hasValue(url + ": the response is not valid HTTP");
            }
        }
    }

    @Test
    void aFailureRepeatsNoSecretOfTheUrl() {
        assertThat(failureWithinLimits("monitor:hunter2@", "/private?token=hunter2"))
                .hasValue(
                        "https://localhost:" + server.getAddress().getPort() + "/private: status 401 (expected: 200)");
    }

    @Test
    void aServerUnderATrustedAuthorityIsHealthy() {
        assertThat(failure()).isEmpty();
    }

    @Test
    void anAuthorityThatIsAddedAfterAFailureCountsWithoutARestart() {
        trusted.set(authority("stranger"));
        assertThat(failure())
                .hasValueSatisfying(reason -> assertThat(reason)
                        .contains("/health: ")
                        .contains("add the CA to the operating system's trust store"));

        trusted.set(company);

        assertThat(failure()).isEmpty();
    }

    @Test
    void onlyTheTimeOutOfACheckLimitsItsTime() {
        // A limit of the client would end longer checks. To wait for it would take 10 seconds.
        assertThat(probes.http().connectTimeoutMillis()).isZero();
        assertThat(probes.http().readTimeoutMillis()).isZero();
        assertThat(probes.http().writeTimeoutMillis()).isZero();
    }
}
