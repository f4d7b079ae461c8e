package io.zitipekko.sdk.login;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.sdk.auth.TokenClaims;
import io.zitipekko.transport.refusal.PlainText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Explains why a controller refused an external token. Controllers do not tell it, so that they help no attacker. The
 * owner of the token can compare it with the signers, which controllers list for everybody.
 */
final class RefusedToken {
    private static final String NO_JWT = "it is not a JWT";

    private RefusedToken() {}

    /** @param signers the controller's list of signers; not an array if it is unknown */
    static String reason(String jwt, JsonNode signers, Instant now) {
        TokenClaims claims = TokenClaims.of(jwt).orElse(null);
        if (claims == null) {
            return NO_JWT;
        }
        Optional<String> expired = expired(claims, now);
        if (expired.isPresent()) {
            return expired.get();
        }
        if (signers.isArray() && signers.isEmpty()) {
            return "the network has no enabled external JWT signer";
        }
        List<String> accepted = new ArrayList<>();
        signers.forEach(signer -> accepted.add(signer.path("audience").asText("")));
        if (!accepted.isEmpty() && !accepted.contains("") && Collections.disjoint(accepted, claims.audiences())) {
            return "it is for "
                    + (claims.audiences().isEmpty()
                            ? "no audience"
                            : PlainText.of(String.join(", ", claims.audiences())))
                    + " (expected: for " + String.join(" or ", accepted)
                    + "). An administrator can change this at the identity provider";
        }
        return "the network has no enabled identity for its user (" + user(claims)
                + "), the identity's authentication policy does not allow this login, or the network does not"
                + " accept the issuer " + text(claims, "iss") + ". Show this to an administrator of the network";
    }

    /**
     * Like {@link #reason}, for a token beside other credentials.
     *
     * @param signer the signer that the identity's policy requires
     */
    static String reasonOfSecond(String jwt, String signer, Instant now) {
        TokenClaims claims = TokenClaims.of(jwt).orElse(null);
        if (claims == null) {
            return NO_JWT;
        }
        return expired(claims, now)
                .orElse("it is for another user (" + user(claims) + "), or was not issued by " + signer
                        + ". Log in there as the same user");
    }

    private static Optional<String> expired(TokenClaims claims, Instant now) {
        return claims.expiry().filter(end -> !end.isAfter(now)).map(end -> "it expired at " + end + ": get a new one");
    }

    private static String user(TokenClaims claims) {
        String sub = "sub " + text(claims, "sub");
        return claims.text("email").isPresent() ? sub + ", email " + text(claims, "email") : sub;
    }

    private static String text(TokenClaims claims, String name) {
        return claims.text(name).map(claim -> "'" + PlainText.of(claim) + "'").orElse("(none)");
    }
}
