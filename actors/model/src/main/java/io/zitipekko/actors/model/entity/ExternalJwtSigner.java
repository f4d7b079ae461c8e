package io.zitipekko.actors.model.entity;

import io.soabase.recordbuilder.core.RecordBuilder;
import io.zitipekko.actors.model.id.AuthPolicyId;
import io.zitipekko.actors.model.id.ExternalJwtSignerId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An identity provider whose tokens can identify identities (protocol/06 section 6.12).
 *
 * @param name unique
 * @param issuer unique; its tokens must have this {@code iss}
 * @param audience must be in {@code aud} of its tokens
 * @param certPem the certificate of the signing key; null if {@code jwksEndpoint} is set
 * @param jwksEndpoint the address of the provider's public keys; null if {@code certPem} is set
 * @param kid the key id of {@code certPem}, unique; null: the certificate's fingerprint is the key id
 * @param claimsProperty the claim that identifies the identity: its name, or a JSON pointer to it
 * @param useExternalId whether this claim contains an external id; otherwise it contains the id of an identity
 * @param externalAuthUrl the log-in page for browsers; for clients
 * @param clientId for clients
 * @param scopes for clients
 * @param targetToken the kind of token that clients present
 * @param enrollToCertEnabled whether its tokens may enroll identities that then log in with a certificate
 * @param enrollToTokenEnabled whether its tokens may enroll identities that then log in with such tokens
 * @param enrollAttributeClaimsSelector JSON pointer to the role attributes of a new identity; null: it gets none
 * @param enrollNameClaimsSelector JSON pointer to the name of a new identity
 * @param enrollAuthPolicyId the authentication policy of a new identity
 */
@RecordBuilder
public record ExternalJwtSigner(
        ExternalJwtSignerId id,
        Meta meta,
        String name,
        boolean enabled,
        String issuer,
        String audience,
        @Nullable String certPem,
        @Nullable String jwksEndpoint,
        @Nullable String kid,
        String claimsProperty,
        boolean useExternalId,
        @Nullable String externalAuthUrl,
        @Nullable String clientId,
        List<String> scopes,
        TargetToken targetToken,
        boolean enrollToCertEnabled,
        boolean enrollToTokenEnabled,
        @Nullable String enrollAttributeClaimsSelector,
        String enrollNameClaimsSelector,
        AuthPolicyId enrollAuthPolicyId)
        implements Entity, ExternalJwtSignerBuilder.With {
    /** JSON pointer to the subject of a token. */
    public static final String SUBJECT = "/sub";

    private static final int RULES_BYTES = 16;

    public ExternalJwtSigner {
        claimsProperty = claimsProperty == null || claimsProperty.isBlank() ? SUBJECT : claimsProperty;
        scopes = Immutable.list(scopes);
        targetToken = targetToken == null ? TargetToken.ACCESS : targetToken;
        enrollNameClaimsSelector = enrollNameClaimsSelector == null || enrollNameClaimsSelector.isBlank()
                ? SUBJECT
                : enrollNameClaimsSelector;
        enrollAuthPolicyId = enrollAuthPolicyId == null ? new AuthPolicyId("default") : enrollAuthPolicyId;
    }

    /**
     * A digest of all settings that decide whether a token is accepted. When it changes, the sessions of earlier
     * log-ins end.
     */
    public String rules() {
        MessageDigest digest;
        try {
            digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
        for (String rule : Arrays.asList(
                issuer, audience, certPem, jwksEndpoint, kid, claimsProperty, Boolean.toString(useExternalId))) {
            byte[] text = rule == null ? new byte[0] : rule.getBytes(StandardCharsets.UTF_8);
            // Include the length, so that moving characters from one setting to the next changes the digest.
            digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(0, rule == null ? -1 : text.length));
            digest.update(text);
        }
        return HexFormat.of().formatHex(digest.digest(), 0, RULES_BYTES);
    }

    /** Whether this value of the claim identifies {@code identity}. */
    public boolean names(Identity identity, String claim) {
        return claim.equals(
                useExternalId ? identity.externalId() : identity.id().value());
    }

    /** The kinds of token that clients can present. */
    public enum TargetToken {
        ACCESS,
        ID
    }
}
