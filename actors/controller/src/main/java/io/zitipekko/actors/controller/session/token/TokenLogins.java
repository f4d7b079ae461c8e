package io.zitipekko.actors.controller.session.token;

import io.zitipekko.actors.controller.identity.SessionDeadlines;
import io.zitipekko.actors.controller.login.AuthQuery;
import io.zitipekko.actors.model.ModelView;
import io.zitipekko.actors.model.entity.AuthPolicy;
import io.zitipekko.actors.model.entity.Ca;
import io.zitipekko.actors.model.entity.ExternalJwtSigner;
import io.zitipekko.actors.model.entity.Identity;
import io.zitipekko.actors.model.entity.Mfa;
import io.zitipekko.actors.model.id.CaId;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.ExternalJwtSignerId;
import io.zitipekko.actors.model.type.AuthPolicies;
import io.zitipekko.actors.model.type.Cas;
import io.zitipekko.actors.model.type.ExternalJwtSigners;
import io.zitipekko.actors.model.type.Mfas;
import io.zitipekko.actors.model.type.StrictModes;
import io.zitipekko.actors.model.type.people.LoginPeriods;
import io.zitipekko.actors.token.oidc.OidcClaims;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Judges the log-in behind a token by the newest model. A revocation ends the tokens of earlier log-ins. These checks
 * also end the tokens of a log-in at a controller that did not know the change yet. Without side effects.
 */
public final class TokenLogins {
    /**
     * How long a log-in may take from its start to its tokens. OpenZiti's programs ask for a one-time password only once,
     * perhaps at night. Revocations are kept for longer, because they also end the log-ins that are under way.
     */
    public static final Duration LONGEST = Duration.ofDays(1);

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

    /**
     * Whether the identity's authentication policy permits the first factor, and the third party's authority or the
     * external signer behind it admits log-ins.
     */
    public static boolean admitted(ModelView view, Identity identity, OidcClaims claims) {
        return !precedesStrictMode(view, claims)
                && view.get(AuthPolicies.TYPE, identity.authPolicyId())
                        .filter(policy ->
                                claims.methods().stream().allMatch(method -> permits(view, policy, method, claims)))
                        .isPresent();
    }

    /** When the person behind a login must log in at their SSO provider again; {@link Instant#MAX} if there is none. */
    public static Instant periodEnd(ModelView view, OidcClaims claims) {
        return LoginPeriods.end(
                        view,
                        claims.identityId(),
                        claims.methods().contains(EXTERNAL_TOKEN) ? claims.authTime() : Instant.MAX)
                .orElse(Instant.MAX);
    }

    /** Routers may have the bearer tokens of such a login, and their clients would keep sending them. */
    private static boolean precedesStrictMode(ModelView view, OidcClaims claims) {
        return claims.isBearer()
                && StrictModes.since(view)
                        .filter(since -> claims.authTime().getEpochSecond() < since.getEpochSecond())
                        .isPresent();
    }

    private static boolean permits(ModelView view, AuthPolicy policy, String method, OidcClaims claims) {
        String by = claims.vouchedBy();
        return switch (method) {
            case CERTIFICATE ->
                policy.certAllowed()
                        && (by == null
                                || EntityId.isPossible(by)
                                        && view.get(Cas.TYPE, new CaId(by))
                                                .filter(Ca::admitsLogIn)
                                                .isPresent());
            case PASSWORD -> policy.updbAllowed();
            case EXTERNAL_TOKEN ->
                by == null
                        ? policy.extJwt().allowed()
                        : EntityId.isPossible(by)
                                && policy.extJwt().admits(new ExternalJwtSignerId(by))
                                && view.get(ExternalJwtSigners.TYPE, new ExternalJwtSignerId(by))
                                        .filter(ExternalJwtSigner::enabled)
                                        .isPresent();
            default -> true;
        };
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

    /** Whether the log-in had a one-time password of the authenticator app that the identity still has. */
    static boolean givenTotp(ModelView view, OidcClaims claims) {
        return claims.methods().contains(TOTP)
                && view.find(Mfas.TYPE, Mfas.BY_IDENTITY, claims.identityId().value())
                        .filter(Mfa::verified)
                        // Tokens have their times in whole seconds.
                        .filter(mfa -> mfa.meta().createdAt().getEpochSecond()
                                <= claims.authTime().getEpochSecond())
                        .isPresent();
    }

    /**
     * The claims for the next token of the log-in. The present authentication policy decides about expired certificates. A
     * one-time password of a removed app no longer counts.
     */
    public static OidcClaims current(ModelView view, OidcClaims former) {
        boolean expiredCertificates =
                former.loginFingerprint() != null && SessionDeadlines.expiredAdmitted(view, former.identityId());
        OidcClaims claims = former.withExpiredCertificates(expiredCertificates);
        return !claims.methods().contains(TOTP) || givenTotp(view, claims)
                ? claims
                : claims.withMethods(claims.methods().stream()
                        .filter(method -> !method.equals(TOTP))
                        .toList());
    }
}
