package io.zitipekko.actors.controller.session.store;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.ApiSession;
import io.zitipekko.actors.model.entity.ApiSessionCertificate;
import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.type.ApiSessionCertificates;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.transport.identity.Fingerprint;
import java.time.Instant;
import java.util.Optional;

/** Finds the time at which a session ends because the certificate of its log-in expires. Pure. */
final class CertificateExpiry {
    private CertificateExpiry() {}

    /** Empty for other log-ins, and if the identity's policy accepts expired certificates. */
    static Optional<Instant> of(ModelView view, ApiSession session) {
        Optional<Fingerprint> proved = loginCertificate(view, session);
        if (proved.isEmpty() || expiredAdmitted(view, session)) {
            return Optional.empty();
        }
        return view
                .findAll(
                        ApiSessionCertificates.TYPE,
                        ApiSessionCertificates.BY_API_SESSION,
                        session.id().value())
                .stream()
                .filter(certificate -> certificate.fingerprint().equals(proved.get()))
                .map(ApiSessionCertificate::validTo)
                .findFirst();
    }

    private static boolean expiredAdmitted(ModelView view, ApiSession session) {
        return view.get(Identities.TYPE, session.identityId())
                .flatMap(identity -> view.get(AuthPolicies.TYPE, identity.authPolicyId()))
                .map(AuthPolicy::certAllowExpired)
                .orElse(false);
    }

    /** The certificate that opened the session; empty for other log-ins. */
    static Optional<Fingerprint> loginCertificate(ModelView view, ApiSession session) {
        boolean byCertificate = session.claimed() != null
                || session.authenticatorId() != null
                        && view.get(Authenticators.TYPE, session.authenticatorId())
                                .filter(authenticator ->
                                        authenticator.credential() instanceof Authenticator.Certificate)
                                .isPresent();
        // The certificate of the log-in comes first. Certificates that were issued to the session later follow it.
        return byCertificate ? session.certFingerprints().stream().findFirst() : Optional.empty();
    }
}
