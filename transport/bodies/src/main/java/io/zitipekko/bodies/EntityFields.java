package io.zitipekko.bodies;

import com.fasterxml.jackson.databind.JsonNode;
import io.zitipekko.bodies.schema.Doc;
import io.zitipekko.bodies.schema.SchemaRef;
import java.time.Instant;

/** The fields with which each entity begins. */
public record EntityFields(
        String id,
        @SchemaRef("Links") JsonNode _links,
        Instant createdAt,
        Instant updatedAt,
        @Doc("Custom metadata.") @SchemaRef("object") JsonNode tags) {}
