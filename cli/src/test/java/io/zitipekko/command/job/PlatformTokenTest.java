package io.zitipekko.command.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import io.zitipekko.transport.tls.SystemRoots;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PlatformTokenTest {
    private static final String AUDIENCE = "https://net.example.com:1280#ca=pin";

    private final CertificateAuthority ca = CertificateAuthority.selfSignedRoot(
            CertificateSubject.commonName("root"), KeyPairs.p256(), "test", Duration.ofDays(2));

    private String get(Optional<Path> file, Map<String, String> environment) throws InterruptedException {
        return new PlatformToken(file, environment, () -> SystemRoots.tls(SystemRoots.under(ca.chain()))).get(AUDIENCE);
    }

    private static Map<String, String> github(String url) {
        return Map.of("ACTIONS_ID_TOKEN_REQUEST_URL", url, "ACTIONS_ID_TOKEN_REQUEST_TOKEN", "asking");
    }

    private SSLContext serverTls() throws Exception {
        KeyPair keys = KeyPairs.p256();
        X509Certificate leaf = ca.issueServer(
                CertificateSubject.of(
                        "github", keys.getPublic(), AlternativeNames.hosts(List.of(), List.of("127.0.0.1"))),
                Duration.ofDays(1));
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry("server", keys.getPrivate(), new char[0], new X509Certificate[] {leaf});
        KeyManagerFactory managers = KeyManagerFactory.getInstance("SunX509");
        managers.init(store, new char[0]);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(managers.getKeyManagers(), null, null);
        return tls;
    }

    @Test
    void asksGitHubForTheNetworksAudienceAndRetriesOnlyAfterItsOwnFaults() throws Exception {
        List<Integer> statuses = new CopyOnWriteArrayList<>(List.of(503, 200, 403));
        List<String> requests = new CopyOnWriteArrayList<>();
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(serverTls()));
        server.createContext("/", exchange -> {
            requests.add(exchange.getRequestURI().getQuery() + " "
                    + exchange.getRequestHeaders().getFirst("Authorization"));
            byte[] body = "{\"value\":\"from.git.hub\"}".getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(statuses.remove(0), body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        try {
            Map<String, String> job =
                    github("https://127.0.0.1:" + server.getAddress().getPort() + "/idtoken?api-version=2.0");

            assertThat(get(Optional.empty(), job)).isEqualTo("from.git.hub");
            assertThatThrownBy(() -> get(Optional.empty(), job)).hasMessageEndingWith("HTTP 403");
            assertThat(requests).hasSize(3).containsOnly("api-version=2.0&audience=" + AUDIENCE + " Bearer asking");
        } finally {
            server.stop(0);
        }
    }

    @Test
    void aFileComesBeforeTheVariable(@TempDir Path folder) throws Exception {
        Map<String, String> job = Map.of("ZITI_PEKKO_OIDC_TOKEN", "of.the.variable\n");
        Path file = Files.writeString(folder.resolve("token"), "\uFEFFof.the.file\r\n");

        assertThat(get(Optional.of(file), job)).isEqualTo("of.the.file");
        assertThat(get(Optional.empty(), job)).isEqualTo("of.the.variable");
    }

    @Test
    void saysWhatAJobLacks() {
        Map.of(
                        "id-token: write",
                        Map.of("GITHUB_ACTIONS", "true"),
                        "for the audience " + AUDIENCE,
                        Map.<String, String>of(),
                        "has no OIDC token (expected",
                        Map.of("ZITI_PEKKO_OIDC_TOKEN", "a-password"),
                        "no https URL",
                        github("http://127.0.0.1/idtoken"))
                .forEach((advice, job) -> assertThatThrownBy(() -> get(Optional.empty(), job))
                        .hasMessageContaining(advice)
                        .hasMessageNotContaining("a-password"));
    }
}
