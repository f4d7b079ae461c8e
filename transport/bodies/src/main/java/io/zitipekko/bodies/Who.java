package io.zitipekko.bodies;

import io.zitipekko.bodies.schema.Doc;

/** Names the people of a revocation. */
public record Who(@Doc("person:NAME or group:NAME.") String who) {}
