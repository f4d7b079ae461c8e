package io.zitipekko.sdk.login;

import com.fasterxml.jackson.databind.JsonNode;
import com.nimbusds.jwt.JWTClaimsSet;
import io.zitipekko.sdk.auth.SessionToken;
import io.zitipekko.transport.refusal.PlainText;
import java.text.ParseException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Explains why a controller refused an external token. Controllers do not tell it, so that they help no attacker. The
 * owner of the token can compare it with the signers, which controllers list for everybody.
 */
final class RefusedToken {
    private static final String NO_JWT = "it is not a JWT";

    private RefusedToken() {}

    /** @param signers the controller's list of signers; not an array if it is unknown */
    static String reason(String jwt, JsonNode signers, Instant now) {
        JWTClaimsSet claims = claims(jwt);
        if (claims == null) {
            return NO_JWT;
        }
        if (hasExpired(claims, now)) {
            return expired(claims);
        }
        if (signers.isArray() && signers.isEmpty()) {
            return "the network has no enabled external JWT signer";
        }
        List<String> accepted = new ArrayList<>();
        signers.forEach(signer -> accepted.add(signer.path("audience").asText("")));
        if (!accepted.isEmpty() && !accepted.contains("") && Collections.disjoint(accepted, claims.getAudience())) {
            return "it is for "
                    + (claims.getAudience().isEmpty()
                            ? "no audience"
                            : PlainText.of(String.join(", ", claims.getAudience())))
                    + " (expected: for " + String.join(" or ", accepted)
                    + "). An administrator can change this at the identity provider";
        }
        return "the network has no enabled identity for its user (" + user(claims)
                + "), the identity's authentication policy does not allow this login, or the network does not"
                + " accept the issuer " + text(claims.getIssuer()) + ". Show this to an administrator of the network";
    }

    /**
     * Like {@link #reason}, for a token beside other credentials.
     *
     * @param signer the signer that the identity's policy requires
     */
    static String reasonOfSecond(String jwt, String signer, Instant now) {
        JWTClaimsSet claims = claims(jwt);
        if (claims == null) {
            return NO_JWT;
        }
        return hasExpired(claims, now)
                ? expired(claims)
                : "it is for another user (" + user(claims) + "), or was not issued by " + signer
                        + ". Log in there as the same user";
    }

    private static @Nullable JWTClaimsSet claims(String jwt) {
        try {
            return SessionToken.claims(jwt);
        } catch (ParseException e) {
            // The parser's message may quote the token.
            return null;
        }
    }

    private static boolean hasExpired(JWTClaimsSet claims, Instant now) {
        return claims.getExpirationTime() != null
                && !claims.getExpirationTime().toInstant().isAfter(now);
    }

    private static String expired(JWTClaimsSet claims) {
        return "it expired at " + claims.getExpirationTime().toInstant() + ": get a new one";
    }

    private static String user(JWTClaimsSet claims) {
        String sub = "sub " + text(claims.getSubject());
        return claims.getClaim("email") instanceof String email ? sub + ", email " + text(email) : sub;
    }

    private static String text(@Nullable String claim) {
        return claim == null ? "(none)" : "'" + PlainText.of(claim) + "'";
    }
}
