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

/** Routers that enroll with one token. */
@RecordBuilder
public record FleetBody(
        @JsonUnwrapped EntityFields entity,
        String name,
        @Range(min = 1) int limit,
        Instant expiresAt,
        @Nullable List<String> roleAttributes,
        @Nullable List<String> allowedNames,
        @Nullable String enrollmentJwt,
        boolean isRevoked,
        boolean isRolloutHeld,
        int routerCount,
        long onlineCount,

        @SchemaRef("FleetRollout") @Nullable JsonNode rollout) {
    /** The settings of a POST, PUT or PATCH. */
    public record Patch(
            @SchemaRef("object") Optional<JsonNode> tags,
            Optional<String> name,

            @Doc("The most routers that may enroll.") @Range(min = 1)
            Optional<Long> limit,

            @Doc("Of its token.") Optional<Instant> expiresAt,
            @Doc("Of its routers.") Optional<List<String>> roleAttributes,

            @Doc("The host names, addresses and patterns that their certificates may have.")
            Optional<List<String>> allowedNames) {}

    public record Created(String id, @SchemaRef("Links") JsonNode _links, Optional<String> enrollmentJwt) {
        @Override
        public String toString() {
            return "Fleet.Created";
        }
    }

    @Override
    public String toString() {
        return "Fleet";
    }
}
