package io.zitipekko.bodies;

import io.soabase.recordbuilder.core.RecordBuilder;
import io.zitipekko.bodies.schema.Doc;
import io.zitipekko.bodies.schema.Range;
import io.zitipekko.bodies.schema.SchemaRef;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A request for a grant. */
@RecordBuilder
public record AccessRequestBody(
        String id,
        Instant createdAt,
        @SchemaRef("AccessRequestStatus") String status,
        @Nullable String personId,
        @Nullable String personName,

        @Doc("The device or identity that asked; empty for a request from the portal.")
        String identityId,

        String identityName,

        @Doc("Whether the grant is for all devices of the person.")
        boolean forPerson,

        String serviceId,
        String serviceName,
        String reason,
        long durationSeconds,
        @Doc("When it lapses without a decision.") Instant expiresAt,
        Optional<Instant> decidedAt,
        Optional<Instant> grantExpiresAt,
        Optional<String> decidedBy,
        Optional<String> comment,

        @Doc(
                "Whether the grant lets an untrusted router pose as its holder, now or once its holder has one of OpenZiti's tunnelers.")
        Optional<Boolean> liftsVerification,

        @Doc("That it does, or why it would not work on a device.")
        Optional<String> warning) {
    public record Create(
            @Doc("Name or id.") String service,

            @Doc("Default: an hour, or the longest time that you may ask for if that is less.") @Range(min = 1)
            Optional<Long> durationSeconds,

            String reason) {}
}
