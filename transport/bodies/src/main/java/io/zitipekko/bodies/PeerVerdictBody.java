package io.zitipekko.bodies;

import java.util.Optional;

/** Whether the other end of a connection may use a service. */
public record PeerVerdictBody(boolean allowed, Optional<String> identityId, Optional<String> identityName) {}
