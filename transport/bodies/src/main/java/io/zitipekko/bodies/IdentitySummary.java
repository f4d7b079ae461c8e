package io.zitipekko.bodies;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.zitipekko.bodies.schema.Doc;
import java.util.List;
import java.util.Optional;

/** The identity that an action was about. Only a person's device has the optional fields. */
public record IdentitySummary(
        String identityId,
        String identity,
        Optional<String> person,
        Optional<String> identityDisplayName,
        Optional<String> provider,

        @Doc("Whether the owner must prove a login at the provider from after the device's revocation.")
        Optional<Boolean> freshLogin,

        @Doc("Whether the owner's browsers and new devices need an approval, because their provider cannot prove that.")
        Optional<Boolean> needsApproval,

        List<LikelyTwin> twins) {
    public record Revoked(
            @JsonUnwrapped RevocationReceiptBody receipt,
            @JsonUnwrapped IdentitySummary summary) {}

    public record LoggedOut(
            @JsonUnwrapped Revoked revoked,
            @Doc("Those that can still log in.") List<RestoredCredential> credentials) {}

    public record Restored(@JsonUnwrapped IdentitySummary summary, List<RestoredCredential> credentials) {}
}
