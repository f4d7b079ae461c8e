package io.zitipekko.transport.tls;

import io.zitipekko.transport.identity.CertificateNames;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.text.Explanation;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * The client's side of TLS to a web app. The app's certificate must be one of the given ones, or come from a trusted CA and
 * have one of its names. Nothing turns the check off. Thread-safe.
 */
public final class WebAppTls {
    private final String ca;
    private final List<String> names;
    /** Made at the first use, because it reads the system's CAs. */
    private volatile @Nullable SSLContext context;

    /**
     * @param ca in PEM; empty for the system's CAs
     * @param names the handshake has the first that is no IP address
     */
    public WebAppTls(String ca, List<String> names) {
        this.ca = ca;
        this.names = names;
    }

    /** May block at first. */
    public WebAppTls prepared() {
        if (context == null) {
            context = SystemRoots.tls(trust());
        }
        return this;
    }

    public X509TrustManager trust() {
        List<X509Certificate> given = ca.isEmpty() ? List.of() : Pem.certificates(ca);
        return new Trust(given, given.isEmpty() ? SystemRoots.trust() : SystemRoots.under(given));
    }

    /** Call {@link #prepared} first. */
    public SSLEngine engine() {
        // Without a peer's name, the engine resumes no session, so people share none.
        SSLEngine engine = Objects.requireNonNull(context).createSSLEngine();
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        names.stream()
                .filter(name -> CertificateNames.literalAddress(name) == null)
                .findFirst()
                .ifPresent(name -> parameters.setServerNames(List.of(SslEngines.serverName(name))));
        parameters.setApplicationProtocols(new String[] {"http/1.1"});
        engine.setSSLParameters(parameters);
        return engine;
    }

    private final class Trust implements X509TrustManager {
        private final List<X509Certificate> given;
        private final X509TrustManager cas;

        Trust(List<X509Certificate> given, X509TrustManager cas) {
            this.given = given;
            this.cas = cas;
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            if (given.contains(chain[0])) {
                return;
            }
            try {
                cas.checkServerTrusted(chain, authType);
            } catch (CertificateException e) {
                throw new CertificateException(
                        "the web app's certificate is not trusted, so an administrator must give its CA with 'expose --web-ca': "
                                + Explanation.of(e));
            }
            if (names.stream().noneMatch(name -> CertificateNames.covers(chain[0], name))) {
                throw new CertificateException("the web app's certificate is for " + CertificateNames.hosts(chain[0])
                        + " (expected: " + String.join(" or ", names)
                        + "): an administrator can give its name with 'expose --web-host'");
            }
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            throw new CertificateException("the gateway is only a client here");
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return cas.getAcceptedIssuers();
        }
    }
}
