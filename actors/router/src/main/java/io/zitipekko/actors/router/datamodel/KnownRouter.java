package io.zitipekko.actors.router.datamodel;

import io.zitipekko.transport.identity.Fingerprint;

/** An enrolled router in the data model. */
public record KnownRouter(Fingerprint fingerprint, boolean disabled) {}
