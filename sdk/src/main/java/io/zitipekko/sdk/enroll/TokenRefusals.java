package io.zitipekko.sdk.enroll;

import com.nimbusds.jwt.SignedJWT;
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
    public static String notSigned(SignedJWT token, String address, X509Certificate leaf, Instant now) {
        if (!isWhole(token)) {
            return "the enrollment token is cut off, or other text follows it: copy the whole token, and nothing else";
        }
        ServerMismatch mismatch = ServerMismatch.of(leaf, now);
        return "the enrollment token is not signed by the server at " + address + ". " + mismatch.advice(now)
                + switch (mismatch) {
                    // The controllers of old networks have no SPIFFE id.
                    case OTHER_PROGRAM -> ". A new token helps only if the controller's key has changed";
                    case DATES -> ". If the server was reinstalled, request a new token";
                    case OTHER_NETWORK -> ": request a new token";
                };
    }

    /** The signature comes last, and its algorithm decides its length. The size of an RSA key is usually a multiple of 512 bits. */
    private static boolean isWhole(SignedJWT token) {
        int bytes = token.getSignature().decode().length;
        return switch (token.getHeader().getAlgorithm().getName()) {
            case "ES256" -> bytes == 64;
            case "ES384" -> bytes == 96;
            case "ES512" -> bytes == 132;
            default -> bytes >= 256 && bytes % 64 == 0;
        };
    }

    /** A controller has one code for all one-time tokens that it does not know. */
    public static Refusal explained(Refusal refusal) {
        return refusal.code().equals("INVALID_ENROLLMENT_TOKEN")
                ? refusal.withMessage("the token is not valid: it was used, replaced or revoked. Request a new one."
                        + " Several machines need a key from 'invite --uses'")
                : refusal;
    }
}
