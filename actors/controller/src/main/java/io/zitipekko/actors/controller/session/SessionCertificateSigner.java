package io.zitipekko.actors.controller.session;

import io.zitipekko.actors.controller.enrollment.CertificateRequests;
import io.zitipekko.actors.controller.login.NetworkCa;
import io.zitipekko.actors.controller.login.TimeOrderedIds;
import io.zitipekko.actors.controller.work.BoundedWork;
import io.zitipekko.actors.model.id.ApiSessionCertificateId;
import io.zitipekko.actors.model.id.ApiSessionId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.transport.identity.SpiffeId;
import io.zitipekko.transport.identity.pem.Pem;
import io.zitipekko.transport.pki.AlternativeNames;
import io.zitipekko.transport.pki.CertificateSubject;
import io.zitipekko.transport.pki.Csr;
import io.zitipekko.transport.verified.Verification;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/**
 * Signs certificates for API sessions. It takes only the public key from a request and sets the name itself
 * (protocol/05 section 5.6). Thread-safe.
 */
public final class SessionCertificateSigner {
    private final NetworkCa authority;
    private final BoundedWork signing;
    private final TimeOrderedIds ids;

    public SessionCertificateSigner(NetworkCa authority, BoundedWork signing, TimeOrderedIds ids) {
        this.authority = authority;
        this.signing = signing;
        this.ids = ids;
    }

    /**
     * A signed certificate.
     *
     * @param chainPem leaf first, without the root
     */
    public record Signed(ApiSessionCertificateId id, X509Certificate leaf, String chainPem) {}

    /**
     * Signs a certificate. The stage fails with {@link io.zitipekko.actors.controller.enrollment.EnrollmentException}
     * for an unusable request, and with {@link BoundedWork.Overloaded} if too many requests wait.
     *
     * @param marked whether it also proves the identity in verified connections
     */
    public CompletionStage<Signed> sign(
            IdentityId identity, ApiSessionId session, String csrPem, Duration lifetime, boolean marked) {
        return signing.run(() -> {
            Csr csr = CertificateRequests.parse(csrPem);
            ApiSessionCertificateId id = new ApiSessionCertificateId(ids.next());
            SpiffeId name = new SpiffeId(
                    authority.trustDomain(),
                    "/identity/" + identity + "/apiSession/" + session + "/apiSessionCertificate/" + id
                            + (marked ? Verification.SESSION_CERTIFICATE_MARK : ""));
            X509Certificate leaf = authority
                    .signing()
                    .issueClient(
                            CertificateSubject.of(identity.value(), csr.publicKey(), AlternativeNames.of(name)),
                            lifetime);
            return new Signed(id, leaf, Pem.write(authority.signing().presented(leaf)));
        });
    }
}
