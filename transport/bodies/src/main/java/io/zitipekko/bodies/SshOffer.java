package io.zitipekko.bodies;

import io.zitipekko.bodies.schema.Doc;

/** An SSH service on one machine. */
public record SshOffer(
        String service,
        String user,
        @Doc("Whether the service must be requested first.") boolean ask,
        String address) {}
