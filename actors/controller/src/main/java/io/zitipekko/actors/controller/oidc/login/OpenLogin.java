package io.zitipekko.actors.controller.oidc.login;

import io.soabase.recordbuilder.core.RecordBuilder;
import io.zitipekko.actors.controller.session.token.TokenLogins;
import io.zitipekko.actors.model.id.ExternalJwtSignerId;
import io.zitipekko.actors.model.id.MfaId;
import io.zitipekko.actors.token.oidc.OidcClaims;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A log-in from its accepted first factor until its code is redeemed.
 *
 * @param claims claims for the tokens; each token gets its own id and times
 * @param oneTimePassword whether the client has given a one-time password
 * @param signers external signers whose tokens were accepted as second factors
 * @param csrPem request for a certificate of the API session; null if the client wants none
 * @param app authenticator app that the identity began to enroll during this log-in; null without one
 * @param codeSecret second half of the code
 */
@RecordBuilder
public record OpenLogin(
        AuthorizationRequest request,
        OidcClaims claims,
        boolean oneTimePassword,
        Set<ExternalJwtSignerId> signers,
        @Nullable String csrPem,
        @Nullable MfaId app,
        String codeSecret)
        implements OpenLoginBuilder.With {
    /** How long the code works after the last factor. */
    static final Duration CODE_LIFETIME = Duration.ofMinutes(10);

    public OpenLogin {
        signers = Set.copyOf(signers);
    }

    /**
     * Adds a one-time password as a further factor.
     *
     * @param at time of the one-time password, from which its age is counted
     */
    OpenLogin withOneTimePassword(Instant at) {
        return with().oneTimePassword(true)
                .claims(claims.with()
                        .methods(methods(TokenLogins.TOTP))
                        .authTime(Instant.ofEpochSecond(at.getEpochSecond()))
                        .build())
                .build();
    }

    /** Adds a token of this signer as a further factor. */
    OpenLogin withSigner(ExternalJwtSignerId signer) {
        return with().signers(Set.of(signer))
                .claims(claims.withMethods(methods(TokenLogins.SIGNER + signer)))
                .build();
    }

    /** Whether a one-time password was given so recently that it also counts after another first factor. */
    boolean hasRecentOneTimePassword(Instant now) {
        return oneTimePassword && now.isBefore(claims.authTime().plus(CODE_LIFETIME));
    }

    /** Whether the last factor was given so recently that the code works. */
    boolean hasRecentFactor(Instant now) {
        Instant first = claims.issuedAt();
        Instant last = claims.authTime().isAfter(first) ? claims.authTime() : first;
        return now.isBefore(last.plus(CODE_LIFETIME));
    }

    private List<String> methods(String another) {
        Set<String> methods = new LinkedHashSet<>(claims.methods());
        methods.add(another);
        return List.copyOf(methods);
    }

    /**
     * The code. It contains only letters, digits, {@code -} and {@code _}, because OpenZiti's C SDK sends it without
     * escapes (protocol/05 section 6.3).
     */
    public String code() {
        return request.key() + codeSecret;
    }

    @Override
    public String toString() {
        return "OpenLogin[identity " + claims.identityId() + ", " + claims.methods() + ", ***]";
    }
}
