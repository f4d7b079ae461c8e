package io.zitipekko.node.openziti;

import static io.zitipekko.node.openziti.StoredEntity.meta;
import static io.zitipekko.node.openziti.StoredEntity.name;
import static io.zitipekko.node.openziti.StoredEntity.present;

import io.zitipekko.actors.model.entity.ExternalJwtSigner;
import io.zitipekko.actors.model.entity.ExternalJwtSigner.TargetToken;
import io.zitipekko.actors.model.entity.ExternalJwtSignerBuilder;
import io.zitipekko.actors.model.id.AuthPolicyId;
import io.zitipekko.actors.model.id.ExternalJwtSignerId;

/** Reads external JWT signers from the fields that OpenZiti stores. */
final class StoredSigners {
    private StoredSigners() {}

    static ExternalJwtSigner signer(String id, BoltBucket b) {
        return ExternalJwtSignerBuilder.builder()
                .id(new ExternalJwtSignerId(id))
                .meta(meta(b))
                .name(name(b))
                .enabled(b.bool("enabled", false))
                .issuer(b.requiredText("issuer"))
                .audience(b.text("audience").orElse(""))
                .certPem(present(b, "certPem").orElse(null))
                .jwksEndpoint(present(b, "jwksEndpoint").orElse(null))
                .kid(present(b, "kid").orElse(null))
                .claimsProperty(b.text("claimsProperty").orElse(""))
                .useExternalId(b.bool("useExternalId", false))
                .externalAuthUrl(present(b, "externalAuthUrl").orElse(null))
                .clientId(present(b, "clientId").orElse(null))
                .scopes(b.texts("scopes"))
                .targetToken(present(b, "targetToken").map(TargetToken::valueOf).orElse(TargetToken.ACCESS))
                .enrollToCertEnabled(b.bool("enrollToCertEnabled", false))
                .enrollToTokenEnabled(b.bool("enrollToTokenEnabled", false))
                .enrollAttributeClaimsSelector(
                        present(b, "enrollAttributeClaimsSelector").orElse(null))
                .enrollNameClaimsSelector(b.text("enrollNameClaimsSelector").orElse(""))
                .enrollAuthPolicyId(
                        new AuthPolicyId(present(b, "enrollAuthPolicyId").orElse("default")))
                .build();
    }
}
