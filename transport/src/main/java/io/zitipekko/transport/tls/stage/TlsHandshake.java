package io.zitipekko.transport.tls.stage;

import io.zitipekko.transport.identity.trust.PresentedCertificates;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * The outcome of a successful handshake.
 *
 * @param alpn the agreed protocol; empty for none
 * @param certificates the peer's certificates. The key of the leaf is proved
 * @param version e.g. {@code TLSv1.3}
 * @param cipherSuite e.g. {@code TLS_AES_128_GCM_SHA256}
 * @param negotiated what the server's bytes told
 */
public record TlsHandshake(
        String alpn, PresentedCertificates certificates, String version, String cipherSuite, NegotiatedTls negotiated) {
    /** The outcome of an engine's finished handshake. */
    static TlsHandshake of(SSLEngine engine, NegotiatedTls negotiated) {
        SSLSession session = engine.getSession();
        String alpn = engine.getApplicationProtocol();
        return new TlsHandshake(
                alpn == null ? "" : alpn,
                presented(session),
                session.getProtocol(),
                session.getCipherSuite(),
                negotiated);
    }

    private static PresentedCertificates presented(SSLSession session) {
        try {
            List<X509Certificate> chain = new ArrayList<>();
            for (Certificate certificate : session.getPeerCertificates()) {
                chain.add((X509Certificate) certificate);
            }
            return new PresentedCertificates(chain);
        } catch (SSLPeerUnverifiedException presentedNothing) {
            return PresentedCertificates.NONE;
        }
    }
}
