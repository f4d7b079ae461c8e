package io.zitipekko.actors.model.entity;

import io.soabase.recordbuilder.core.RecordBuilder;
import io.zitipekko.actors.model.id.AuthPolicyId;
import io.zitipekko.actors.model.id.ExternalJwtSignerId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Rules for the log-ins of identities (protocol/06 section 6.11).
 *
 * @param name unique
 * @param updbMaxAttempts wrong passwords until the identity is locked out; 0: unlimited
 * @param updbLockoutMinutes duration of the lockout; 0: until an administrator enables the identity
 * @param updbComplexity kinds of characters that a new password must contain
 * @param extJwt rules for log-ins by tokens of external signers
 * @param secondary factors that are required besides the first one
 */
@RecordBuilder
public record AuthPolicy(
        AuthPolicyId id,
        Meta meta,
        String name,
        boolean certAllowed,
        boolean certAllowExpired,
        boolean updbAllowed,
        int updbMinPasswordLength,
        int updbMaxAttempts,
        int updbLockoutMinutes,
        PasswordComplexity updbComplexity,
        ExternalTokens extJwt,
        SecondFactors secondary)
        implements Entity, AuthPolicyBuilder.With {
    /**
     * Adds the last three values if they are missing. Stores of earlier releases contain only the built-in policy,
     * without these values. It accepts all signers and requires no second factor.
     */
    public AuthPolicy {
        updbComplexity = updbComplexity == null ? PasswordComplexity.ANY : updbComplexity;
        extJwt = extJwt == null ? ExternalTokens.ANY : extJwt;
        secondary = secondary == null ? SecondFactors.NONE : secondary;
    }

    /** Kinds of characters that a new password must contain. */
    public record PasswordComplexity(boolean specialChar, boolean numberChar, boolean mixedCase) {
        public static final PasswordComplexity ANY = new PasswordComplexity(false, false, false);
    }

    /**
     * Rules for log-ins by a token of an external signer.
     *
     * @param allowedSigners the accepted signers; empty: all signers
     */
    public record ExternalTokens(boolean allowed, List<ExternalJwtSignerId> allowedSigners) {
        public static final ExternalTokens ANY = new ExternalTokens(true, List.of());

        public ExternalTokens {
            allowedSigners = Immutable.list(allowedSigners);
        }

        /** Whether a token of this signer may log in. */
        public boolean admits(ExternalJwtSignerId signer) {
            return allowed && (allowedSigners.isEmpty() || allowedSigners.contains(signer));
        }
    }

    /**
     * Factors that a session needs besides the credential that opened it.
     *
     * @param requiredSigner each request must have a token of this signer; null: no token is required
     */
    public record SecondFactors(boolean totp, @Nullable ExternalJwtSignerId requiredSigner) {
        public static final SecondFactors NONE = new SecondFactors(false, null);
    }
}
