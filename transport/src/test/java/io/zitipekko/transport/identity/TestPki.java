package io.zitipekko.transport.identity;

import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateAuthority;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.KeyPairs;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** A root, an intermediate and leaves for tests. Their keys are EC keys, because these are quick to create. */
public final class TestPki {
    public static final Duration YEAR = Duration.ofDays(365);

    public final CertificateAuthority root;
    public final CertificateAuthority intermediate;

    public TestPki(String name) {
        this(name, Instant.now());
    }

    public TestPki(String name, Instant made) {
        Clock clock = Clock.fixed(made, ZoneOffset.UTC);
        root = CertificateAuthority.selfSignedRoot(
                CertificateSubject.commonName(name + "-root"), KeyPairs.p256(), name, YEAR.multipliedBy(10), clock);
        intermediate = root.issueIntermediate(
                CertificateSubject.commonName(name + "-intermediate"), KeyPairs.p256(), name, 1, YEAR.multipliedBy(10));
    }

    public TrustAnchors rootOnly() {
        return TrustAnchors.of(List.of(root.certificate()));
    }

    public TrustAnchors intermediateOnly() {
        return TrustAnchors.of(List.of(intermediate.certificate()));
    }

    /** For a server of the JDK on localhost. */
    public SSLContext server() throws GeneralSecurityException, IOException {
        KeyPair keys = KeyPairs.p256();
        X509Certificate leaf = root.issueServer(
                CertificateSubject.of(
                        "server", keys.getPublic(), AlternativeNames.hosts(List.of("localhost"), List.of())),
                YEAR);
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("server", keys.getPrivate(), new char[0], new X509Certificate[] {leaf});
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(store, new char[0]);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, null);
        return context;
    }

    /** An identity with EC keys that can dial and listen on localhost. */
    public Identity node(String commonName) {
        return node(commonName, KeyPairs.p256(), List.of("localhost"));
    }

    public Identity node(String commonName, KeyPair keys, List<String> hosts) {
        return node(commonName, keys, hosts, List.of("127.0.0.1", "::1"));
    }

    public Identity node(String commonName, KeyPair keys, List<String> hosts, List<String> addresses) {
        X509Certificate client = intermediate.issueClient(
                CertificateSubject.of(commonName, keys.getPublic(), AlternativeNames.NONE), YEAR);
        X509Certificate server = intermediate.issueServer(
                CertificateSubject.of(commonName, keys.getPublic(), AlternativeNames.hosts(hosts, addresses)), YEAR);
        return Identity.of(
                intermediate.presented(client),
                keys.getPrivate(),
                List.of(new ServerChain(intermediate.presented(server), keys.getPrivate())),
                rootOnly());
    }
}
