package io.zitipekko.bodies;

import io.soabase.recordbuilder.core.RecordBuilder;
import io.zitipekko.bodies.schema.Doc;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A router of a fleet, with the figures by which an operator sees whether it works. */
@RecordBuilder
public record FleetMemberBody(
        String id,
        String name,
        String state,
        String version,
        boolean isOnline,
        boolean isReady,
        boolean isQuiesced,
        boolean inActorCluster,
        int connectedControllers,
        @Doc("At least 1.") int controllerCount,
        int links,
        int terminators,
        @Nullable Instant connectedAt) {}
