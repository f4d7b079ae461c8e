package io.zitipekko.actors.controller.session.token;

import io.zitipekko.actors.controller.login.AuthQuery;
import io.zitipekko.actors.controller.session.TokenExposure;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.ExternalJwtSigner;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.id.AuthenticatorId;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.ExternalJwtSignerId;
import io.zitipekko.actors.model.policy.verdict.FirstFactor;
import io.zitipekko.actors.model.policy.verdict.TokenOrigin;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Authenticators;
import io.zitipekko.actors.model.type.ExternalJwtSigners;
import io.zitipekko.actors.model.type.people.TotpApps;
import io.zitipekko.actors.token.oidc.OidcClaims;
import io.zitipekko.transport.identity.Fingerprint;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the login behind a token from its claims. Without side effects.
 */
public final class TokenLogins {
    /**
     * How long a log-in may take from its start to its tokens. OpenZiti's programs ask for a one-time password only once,
     * perhaps at night. Revocations are kept for longer, because they also end the log-ins that are under way.
     */
    public static final Duration MAX_DURATION = Duration.ofDays(1);

    /** The method {@code amr} of a log-in with a certificate. */
    public static final String CERTIFICATE = "cert";

    /** The method of a log-in with a password. */
    public static final String PASSWORD = "password";

    /** The method of a log-in with a token of an external signer. */
    public static final String EXTERNAL_TOKEN = "ext-jwt";

    /** The method of a one-time password. */
    public static final String TOTP = "totp";

    /** The beginning of the method that names the external signer of a second factor. */
    public static final String SIGNER = "ejs:";

    private TokenLogins() {}

    /** The origin of the token itself. */
    public static TokenOrigin origin(OidcClaims claims) {
        Set<FirstFactor.Method> methods = EnumSet.noneOf(FirstFactor.Method.class);
        for (String method : claims.methods()) {
            switch (method) {
                case CERTIFICATE -> methods.add(FirstFactor.Method.CERTIFICATE);
                case PASSWORD -> methods.add(FirstFactor.Method.PASSWORD);
                case EXTERNAL_TOKEN -> methods.add(FirstFactor.Method.EXTERNAL_TOKEN);
                default -> {
                    // It is a second factor.
                }
            }
        }
        return TokenSessions.right(claims)
                .with(new FirstFactor(
                        methods,
                        claims.vouchedBy(),
                        claims.isBearer(),
                        claims.end().orElse(Instant.MAX)));
    }

    /** Whether the log-in has all second factors that the identity's authentication policy requires at present. */
    public static boolean complete(ModelView view, Identity identity, OidcClaims claims) {
        return outstanding(view, identity, claims).isEmpty();
    }

    /**
     * The second factors that the log-in lacks. A token of an external signer counts for the whole log-in, as the first
     * factor does, because applications renew their session for longer than such a token lives.
     */
    static List<AuthQuery> outstanding(ModelView view, Identity identity, OidcClaims claims) {
        Set<ExternalJwtSignerId> signers = signers(claims)
                .filter(signer -> view.get(ExternalJwtSigners.TYPE, signer)
                        .filter(ExternalJwtSigner::enabled)
                        .isPresent())
                .collect(Collectors.toSet());
        return AuthQuery.outstanding(view, identity, totpSuffices(view, identity, claims), signers);
    }

    /** The external signers whose tokens were the log-in's second factor. */
    static Stream<ExternalJwtSignerId> signers(OidcClaims claims) {
        return claims.methods().stream()
                .filter(method -> method.startsWith(SIGNER))
                .map(method -> method.substring(SIGNER.length()))
                .filter(EntityId::isPossible)
                .map(ExternalJwtSignerId::new);
    }

    /**
     * Whether the log-in needs no one-time password, or has one. If the policy requires none, an identity that enrolled
     * an authenticator app after this log-in gives its first code at the next log-in.
     */
    static boolean totpSuffices(ModelView view, Identity identity, OidcClaims claims) {
        return givenTotp(view, claims)
                || view.get(AuthPolicies.TYPE, identity.authPolicyId())
                        .filter(policy -> !policy.secondary().totp())
                        .isPresent();
    }

    /** Whether the login had a TOTP code, and the identity still takes the codes of an app from that time. */
    static boolean givenTotp(ModelView view, OidcClaims claims) {
        return claims.methods().contains(TOTP) && TotpApps.stillCounts(view, claims.identityId(), claims.authTime());
    }

    /**
     * The claims for the next token of the login. The present auth policy and certificate decide whether the login's
     * certificate may expire. A TOTP code of a removed app no longer counts.
     */
    public static OidcClaims current(ModelView view, OidcClaims former, Instant now) {
        OidcClaims claims = TokenExposure.withSessionKey(view, former)
                .withExpiredCertificates(outlivesCertificate(view, former, now));
        return !claims.methods().contains(TOTP) || givenTotp(view, claims)
                ? claims
                : claims.withMethods(claims.methods().stream()
                        .filter(method -> !method.equals(TOTP))
                        .toList());
    }

    private static boolean outlivesCertificate(ModelView view, OidcClaims claims, Instant now) {
        Fingerprint login = claims.loginFingerprint();
        return login != null
                && (AuthPolicies.admitExpired(view, claims.identityId())
                        || Optional.ofNullable(claims.authenticatorId())
                                .flatMap(own -> Authenticators.renewedUntil(view, new AuthenticatorId(own), login))
                                .filter(now::isBefore)
                                .isPresent());
    }
}
