package io.zitipekko.sdk.enroll;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.util.Base64URL;
import io.zitipekko.sdk.ZitiIdentityFile;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;

class HostWithUnderscoreTest {
    private static final String HOST = "ziti_controller";

    @Test
    void tokensAndIdentityFilesMayNameIt() {
        String token = Base64URL.encode("{\"alg\":\"ES256\"}") + "."
                + Base64URL.encode("{\"iss\":\"https://" + HOST + ":1280\"}") + ".AAAA";

        URI issuer = EnrollmentToken.parse(token).issuer();

        assertThat(new ZitiIdentityFile(List.of(issuer), List.of(), null, null, null)
                        .controllers()
                        .get(0)
                        .getAuthority())
                .isEqualTo(HOST + ":1280");
    }

    @Test
    void thePinnedCertificateMustNameIt() throws Exception {
        KeyPair keys = KeyPairs.p256();
        X509Certificate leaf = leafOf(keys);

        handshake(server(keys, leaf), leaf, HOST);
        assertThatThrownBy(() -> handshake(server(keys, leaf), leaf, "other_host"))
                .hasMessageContaining("not for host 'other_host'");
    }

    @Test
    void thePinOutlastsARenewalButNotANewKey() throws Exception {
        KeyPair keys = KeyPairs.p256();
        KeyPair other = KeyPairs.p256();
        X509Certificate pinned = leafOf(keys);

        handshake(server(keys, leafOf(keys)), pinned, HOST);
        assertThatThrownBy(() -> handshake(server(other, leafOf(other)), pinned, HOST))
                .hasMessageContaining("from the one that signed the token");
    }

    private static X509Certificate leafOf(KeyPair keys) {
        return CertificateAuthority.selfSignedRoot(
                        CertificateSubject.commonName("root"), KeyPairs.p256(), "test", Duration.ofDays(1))
                .issueServer(
                        CertificateSubject.of(
                                "ctrl", keys.getPublic(), AlternativeNames.hosts(List.of(HOST), List.of())),
                        Duration.ofDays(1));
    }

    private static SSLContext server(KeyPair keys, X509Certificate leaf) throws Exception {
        SSLContext server = SSLContext.getInstance("TLS");
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("ctrl", keys.getPrivate(), new char[0], new X509Certificate[] {leaf});
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(store, new char[0]);
        server.init(managers.getKeyManagers(), null, null);
        return server;
    }

    private static void handshake(SSLContext server, X509Certificate leaf, String host) throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket listener = server.getServerSocketFactory().createServerSocket(0, 1, loopback);
                Socket plain = new Socket(loopback, listener.getLocalPort());
                Socket accepted = listener.accept();
                SSLSocket client = (SSLSocket)
                        PinnedLeaf.trusting(leaf).getSocketFactory().createSocket(plain, host, 1280, true)) {
            new Thread(((SSLSocket) accepted)::getSession).start();
            SSLParameters parameters = client.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            client.setSSLParameters(parameters);
            client.startHandshake();
        }
    }
}
