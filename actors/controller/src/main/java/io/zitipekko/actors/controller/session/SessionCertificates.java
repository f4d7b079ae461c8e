package io.zitipekko.actors.controller.session;

import io.zitipekko.actors.model.entity.ApiSessionCertificate;
import io.zitipekko.actors.model.id.ApiSessionCertificateId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Certificates of API sessions. A session sees only its own ones (protocol/05 section 5.6, GHSA-6v5r-p2wr-q492).
 * Thread-safe.
 */
public interface SessionCertificates {
    /**
     * Signs the public key of a certificate request. Ignores the subject and the extensions of the request.
     *
     * @throws io.zitipekko.actors.controller.enrollment.EnrollmentException through the stage, if the request is
     *     unusable
     */
    CompletionStage<Issued> issue(AuthenticatedSession session, String csrPem);

    /** All certificates of a session, with the certificate of its log-in. */
    List<ApiSessionCertificate> of(AuthenticatedSession session);

    /** Finds a certificate of a session. Empty if it belongs to another session. */
    Optional<ApiSessionCertificate> find(AuthenticatedSession session, ApiSessionCertificateId id);

    /** Deletes a certificate of a session. Completes with false if the session has no certificate with this id. */
    CompletionStage<Boolean> delete(AuthenticatedSession session, ApiSessionCertificateId id);

    /**
     * A new certificate.
     *
     * @param certificate the certificate with its id and session
     * @param chainPem leaf first, without the root
     * @param casPem the network's own certificate authorities
     */
    record Issued(ApiSessionCertificate certificate, String chainPem, String casPem) {}
}
