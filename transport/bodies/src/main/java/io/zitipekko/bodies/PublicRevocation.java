package io.zitipekko.bodies;

import io.zitipekko.bodies.schema.Doc;

/** A public certificate to revoke. */
public record PublicRevocation(@Doc("PEM.") String certificate) {}
