package io.zitipekko.sdk.enroll;

import io.zitipekko.sdk.Internal;
import io.zitipekko.sdk.auth.Refusal;
import io.zitipekko.transport.tls.ServerMismatch;
import java.security.cert.X509Certificate;
import java.time.Instant;

/** Why a token does not enroll, in the same words for identities and routers. */
@Internal
public final class TokenRefusals {
    private TokenRefusals() {}

    /** @param leaf what the server at that address has presented. Its key has not signed the token */
    public static String notSigned(String address, X509Certificate leaf, Instant now) {
        ServerMismatch mismatch = ServerMismatch.of(leaf, now);
        return "the enrollment token is not signed by the server at " + address + ". " + mismatch.advice(now)
                + switch (mismatch) {
                    // The controllers of old networks have no SPIFFE id.
                    case OTHER_PROGRAM -> ". A new token helps only if the controller's key has changed";
                    case DATES -> ". If the server was reinstalled, request a new token";
                    case OTHER_NETWORK -> ": request a new token";
                };
    }

    /** A controller has one code for all tokens that it does not know. */
    public static Refusal explained(Refusal refusal) {
        return refusal.code().equals("INVALID_ENROLLMENT_TOKEN")
                ? refusal.withMessage("the token is not valid: it was used, replaced or revoked. Request a new one")
                : refusal;
    }
}
