package io.zitipekko.transport.tls.listener;

import io.zitipekko.transport.identity.trust.LeafVerifier;
import io.zitipekko.transport.identity.trust.PresentedCertificates;
import io.zitipekko.transport.identity.trust.UntrustedPeerException;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.tls.PeerTrust;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Predicate;

/**
 * Judges the certificates of a listener's clients. TLS proves the leaf's key; the protocol's {@code admit} decides
 * whether the handshake continues. The list of accepted issuers stays empty, so that clients present the certificate
 * that they have (protocol/01 section 2).
 */
public final class ClientAdmission extends PeerTrust {
    private final Predicate<PresentedCertificates> admit;

    public ClientAdmission(Predicate<PresentedCertificates> admit) {
        this.admit = admit;
    }

    @Override
    protected void checkClient(X509Certificate[] chain) throws CertificateException {
        PresentedCertificates presented = new PresentedCertificates(List.of(chain));
        try {
            LeafVerifier.checkBounds(presented);
        } catch (UntrustedPeerException e) {
            throw new CertificateException(e.getMessage(), e);
        }
        boolean admitted;
        try {
            admitted = admit.test(presented);
        } catch (RuntimeException e) {
            throw new CertificateException("client certificate could not be checked: " + Cause.text(e), e);
        }
        if (!admitted) {
            throw new CertificateException("client certificate '" + chain[0].getSubjectX500Principal() + "' refused");
        }
    }
}
