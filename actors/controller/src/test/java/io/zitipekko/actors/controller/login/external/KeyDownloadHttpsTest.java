package io.zitipekko.actors.controller.login.external;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import io.zitipekko.transport.tls.SystemRoots;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Keys come over HTTPS only from who proves the name in the address. The server stands on loopback. */
final class KeyDownloadHttpsTest {
    private static final Duration DAY = Duration.ofDays(1);
    private static final CertificateAuthority ROOT = root("provider");

    private HttpsServer server;

    @BeforeEach
    void start() throws IOException, GeneralSecurityException {
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(serverContext("provider.test")));
        server.createContext("/keys", exchange -> {
            exchange.sendResponseHeaders(200, 2);
            exchange.getResponseBody().write(new byte[] {'{', '}'});
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private static CertificateAuthority root(String name) {
        return CertificateAuthority.selfSignedRoot(
                CertificateSubject.commonName(name), KeyPairs.p256(), name, DAY, Clock.systemUTC());
    }

    private static SSLContext serverContext(String host) throws IOException, GeneralSecurityException {
        KeyPair keys = KeyPairs.p256();
        X509Certificate certificate = ROOT.issueServer(
                CertificateSubject.of(host, keys.getPublic(), AlternativeNames.hosts(List.of(host), List.of())), DAY);
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        store.setKeyEntry("server", keys.getPrivate(), new char[0], new Certificate[] {certificate});
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(store, new char[0]);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, null);
        return context;
    }

    private String get(String host, String path, CertificateAuthority trusted) throws IOException {
        return download(() -> trusted).get(address(host, path));
    }

    private static KeyDownload download(Supplier<CertificateAuthority> trusted) {
        return new KeyDownload(new KeyFetch(
                LoopbackKeys.LOOPBACK.settings(),
                LoopbackKeys.knowing("127.0.0.1"),
                () -> SystemRoots.under(List.of(trusted.get().certificate())),
                LoopbackKeys::onlyLoopback));
    }

    private String address(String host, String path) {
        return "https://" + host + ":" + server.getAddress().getPort() + path;
    }

    @Test
    void aServerUnderATrustedAuthorityIsBelieved() throws IOException {
        assertThat(get("provider.test", "/keys", ROOT)).isEqualTo("{}");
    }

    @Test
    void aServerUnderAnotherAuthorityIsNot() {
        assertThatThrownBy(() -> get("provider.test", "/keys", root("stranger")))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("certif");
    }

    @Test
    void anAuthorityThatIsAddedLaterCountsWithoutARestart() throws IOException {
        AtomicReference<CertificateAuthority> trusted = new AtomicReference<>(root("stranger"));
        KeyDownload download = download(trusted::get);
        assertThatThrownBy(() -> download.get(address("provider.test", "/keys")))
                .isInstanceOf(IOException.class);

        trusted.set(ROOT);

        assertThat(download.get(address("provider.test", "/keys"))).isEqualTo("{}");
    }

    @Test
    void aServerWithTheCertificateOfAnotherNameIsNot() {
        assertThatThrownBy(() -> get("other.test", "/keys", ROOT))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("other.test");
    }

    @Test
    void aRedirectDoesNotLeadOutOfHttps() {
        server.createContext("/moved", exchange -> {
            exchange.getResponseHeaders().add("location", "http://provider.test:1/keys");
            exchange.sendResponseHeaders(302, -1);
            exchange.close();
        });

        assertThatThrownBy(() -> get("provider.test", "/moved", ROOT))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("https");
    }
}
