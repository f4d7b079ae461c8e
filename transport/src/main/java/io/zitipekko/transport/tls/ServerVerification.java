package io.zitipekko.transport.tls;

import io.zitipekko.transport.identity.CertificateNames;
import io.zitipekko.transport.identity.Retirements;
import io.zitipekko.transport.identity.TrustAnchors;
import io.zitipekko.transport.identity.trust.LeafVerifier;
import io.zitipekko.transport.identity.trust.PeerIdentity;
import io.zitipekko.transport.identity.trust.PresentedCertificates;
import io.zitipekko.transport.identity.trust.UntrustedPeerException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Judges the certificates of dialed servers. The leaf must lead to an anchor, be allowed to serve, and cover the dialed
 * host (protocol/01 section 2). Unlike a listener, this side refuses an extended key usage without serverAuth.
 */
final class ServerVerification extends PeerTrust {
    private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
    private static final String ANY_USAGE = "2.5.29.37.0";

    final TrustAnchors anchors;
    private final Clock clock;

    ServerVerification(TrustAnchors anchors, Clock clock) {
        this.anchors = anchors;
        this.clock = clock;
    }

    Retirements retirements() {
        return anchors.retirements().get();
    }

    @Override
    protected void checkServer(X509Certificate[] chain, @Nullable String host) throws CertificateException {
        if (host == null) {
            throw new CertificateException("the dialed host is not known, so the server's name cannot be checked");
        }
        try {
            PeerIdentity server =
                    LeafVerifier.verify(new PresentedCertificates(List.of(chain)), anchors, clock.instant());
            X509Certificate leaf = server.leaf();
            if (!mayServe(leaf)) {
                throw new CertificateException("server certificate '" + leaf.getSubjectX500Principal()
                        + "' has an extended key usage without server authentication");
            }
            if (!CertificateNames.covers(leaf, host)) {
                throw new CertificateException("server certificate '" + leaf.getSubjectX500Principal()
                        + "' is not for host '" + host + "' but for " + CertificateNames.hosts(leaf));
            }
        } catch (UntrustedPeerException e) {
            throw ServerMismatch.of(e, chain[0])
                    .<CertificateException>map(mismatch -> new ServerMismatch.Refusal(mismatch, e, clock.instant()))
                    .orElseGet(() -> new CertificateException(e.getMessage(), e));
        }
    }

    private static boolean mayServe(X509Certificate leaf) throws CertificateParsingException {
        List<String> usages = leaf.getExtendedKeyUsage();
        return usages == null || usages.contains(SERVER_AUTH) || usages.contains(ANY_USAGE);
    }
}
