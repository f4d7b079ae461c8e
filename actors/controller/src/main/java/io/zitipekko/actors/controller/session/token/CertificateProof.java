package io.zitipekko.actors.controller.session.token;

import io.zitipekko.actors.controller.login.CertificateLogin;
import io.zitipekko.actors.controller.login.NetworkCa;
import io.zitipekko.actors.controller.login.ThirdPartyCas;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.Ca;
import io.zitipekko.actors.token.IssuedName;
import io.zitipekko.actors.token.oidc.OidcClaims;
import io.zitipekko.transport.identity.Fingerprint;
import io.zitipekko.transport.identity.KnownRetirements;
import io.zitipekko.transport.identity.Retirements;
import io.zitipekko.transport.identity.trust.PeerIdentity;
import io.zitipekko.transport.identity.trust.PresentedCertificates;
import io.zitipekko.transport.identity.trust.ProvedPaths;
import io.zitipekko.transport.identity.trust.UntrustedPeerException;
import java.security.cert.X509Certificate;
import java.time.Instant;

/**
 * Checks whether a connection proves a certificate that belongs to an access token (protocol/05 section 4.2): one that
 * the token lists, or one that the controllers issued for its API session.
 */
final class CertificateProof {
    private final ProvedPaths network;
    /** Ignores the retirements. */
    private final ProvedPaths formerly;

    private final KnownRetirements retirements;
    private final ThirdPartyCas thirdParties = new ThirdPartyCas(Ca::admitsLogIn);

    CertificateProof(NetworkCa authority) {
        this.network = new ProvedPaths(authority.rootsAndIntermediates());
        this.formerly = new ProvedPaths(authority.rootsAndIntermediates().with(new KnownRetirements()));
        this.retirements = authority.retirements();
    }

    /** A token that lists no certificate needs no proof. */
    boolean holds(OidcClaims claims, PresentedCertificates presented, ModelView view, Instant now) {
        if (claims.certFingerprints().isEmpty()) {
            return true;
        }
        if (presented.leaf().isEmpty()) {
            return false;
        }
        try {
            PeerIdentity peer = paths(claims, presented.chain().getFirst())
                    .verifyIgnoringLeafDates(CertificateLogin.completed(presented, view), now);
            boolean ofSession = peer.spiffeId()
                    .filter(name -> IssuedName.isSession(name, claims.identityId(), claims.apiSessionId()))
                    .isPresent();
            return ofSession ? inDate(peer.leaf(), now) : isListed(claims, peer, now);
        } catch (UntrustedPeerException notOurs) {
            try {
                return isListed(
                        claims, thirdParties.verify(presented, view, now).peer(), now);
            } catch (UntrustedPeerException nobodys) {
                return false;
            }
        }
    }

    /**
     * No thief of a CA's key can forge a certificate that the token lists. So a session outlives that CA if its identity has
     * renewed in time. Otherwise it has ended with its authenticator.
     */
    private ProvedPaths paths(OidcClaims claims, X509Certificate leaf) {
        Retirements retired = retirements.get();
        return !retired.keys().isEmpty()
                        && claims.certFingerprints().contains(Fingerprint.of(leaf))
                        && retired.refusal(leaf).isEmpty()
                ? formerly
                : network;
    }

    private static boolean isListed(OidcClaims claims, PeerIdentity peer, Instant now) {
        return claims.certFingerprints().contains(peer.fingerprint())
                && (claims.expiredCertificates() || inDate(peer.leaf(), now));
    }

    private static boolean inDate(X509Certificate leaf, Instant now) {
        return !now.isBefore(leaf.getNotBefore().toInstant())
                && !now.isAfter(leaf.getNotAfter().toInstant());
    }
}
