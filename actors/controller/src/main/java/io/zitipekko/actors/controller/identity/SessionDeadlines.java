package io.zitipekko.actors.controller.identity;

import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.ApiSession;
import io.zitipekko.actors.model.entity.ApiSessionCertificate;
import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.entity.Authenticator;
import io.zitipekko.actors.model.entity.Session;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.policy.PostureAccess;
import io.zitipekko.actors.model.posture.PostureRule;
import io.zitipekko.actors.model.type.ApiSessionCertificates;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.Identities;
import io.zitipekko.actors.model.type.people.LoginPeriods;
import io.zitipekko.transport.identity.Fingerprint;
import java.time.Instant;
import java.util.Optional;

/** The times at which sessions lose their access, if the model does not change. Pure. */
public final class SessionDeadlines {
    private SessionDeadlines() {}

    /** A service session needs a policy that grants it, and a router that both the identity and the service may use. */
    public static Instant ofPermission(ModelView view, Session session) {
        return view.policies()
                        .routers(session.identityId(), session.serviceId(), session.type())
                        .isEmpty()
                ? PostureRule.NOT_AT_ALL
                : PostureAccess.grantedUntil(
                        view, session.apiSessionId(), session.identityId(), session.serviceId(), session.type());
    }

    /** When an API session ends even if it is used: with its certificate, or with its person's SSO login. */
    public static Optional<Instant> ofLogin(ModelView view, ApiSession session) {
        Optional<Instant> certificate = ofCertificate(view, session);
        return LoginPeriods.end(
                        view,
                        session.identityId(),
                        session.signerLogin() == null
                                ? Instant.MAX
                                : session.meta().createdAt())
                .filter(end -> certificate.filter(end::isAfter).isEmpty())
                .or(() -> certificate);
    }

    /** The expiry of the login certificate. Empty for other logins, and if the policy accepts expired certificates. */
    private static Optional<Instant> ofCertificate(ModelView view, ApiSession session) {
        Optional<Fingerprint> proved = loginCertificate(view, session);
        if (proved.isEmpty() || expiredAdmitted(view, session.identityId())) {
            return Optional.empty();
        }
        return view.findAll(ApiSessionCertificates.TYPE, ApiSessionCertificates.BY_API_SESSION, session.id()).stream()
                .filter(certificate -> certificate.fingerprint().equals(proved.get()))
                .map(ApiSessionCertificate::validTo)
                .findFirst();
    }

    /** Whether the identity's policy accepts expired certificates. */
    public static boolean expiredAdmitted(ModelView view, IdentityId id) {
        return view.get(Identities.TYPE, id)
                .flatMap(identity -> view.get(AuthPolicies.TYPE, identity.authPolicyId()))
                .map(AuthPolicy::certAllowExpired)
                .orElse(false);
    }

    /** The certificate that opened the session; empty for other log-ins. */
    public static Optional<Fingerprint> loginCertificate(ModelView view, ApiSession session) {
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
