package io.zitipekko.bodies;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.zitipekko.bodies.schema.Doc;
import io.zitipekko.bodies.schema.Range;
import io.zitipekko.bodies.schema.SchemaRef;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Access to one service, for a time. */
@RecordBuilder
public record GrantBody(
        @JsonUnwrapped EntityFields entity,
        @JsonUnwrapped Holder holder,
        String holderName,
        String serviceId,
        String serviceName,
        String reason,
        String grantedBy,
        String grantedById,
        @Doc("The holder's SSO provider.") @Nullable String provider,
        @Nullable String requestId,
        Instant expiresAt,
        boolean isExpired,

        @Doc("Some policies that keep the access open after its end.")
        List<String> alsoAllowedBy) {
    public record Holder(
            @Doc("A grant has either this or identityId.") Optional<String> personId, Optional<String> identityId) {}

    public record Create(
            @SchemaRef("object") Optional<JsonNode> tags,
            @JsonUnwrapped Holder holder,
            String serviceId,
            String reason,

            @Doc("At most 90 days. Give this or expiresAt.") @Range(min = 1)
            Optional<Long> durationSeconds,

            Optional<Instant> expiresAt) {}

    public record Extension(@Range(min = 1) long durationSeconds) {}

    public record Preview(
            @Doc("The holder's devices that cannot prove their identity, as the service requires.")
            List<String> withoutProof,

            @Doc(
                    "Whether it lets an untrusted router pose as its holder, now or once its holder has one of OpenZiti's tunnelers.")
            boolean liftsVerification,

            Optional<String> warning) {}
}
