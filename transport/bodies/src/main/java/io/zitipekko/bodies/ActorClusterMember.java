package io.zitipekko.bodies;

import io.zitipekko.bodies.schema.Doc;
import io.zitipekko.bodies.schema.OneOf;

/** A controller or router in the actor cluster. */
public record ActorClusterMember(
        String id,
        String name,
        @OneOf({"controller", "router"}) String type,
        @Doc("That of its fleet port.") String address,
        boolean isReachable) {}
