package io.zitipekko.actors.model.entity;

import io.zitipekko.actors.model.id.RouterId;
import java.time.Instant;

/**
 * A deleted router. Nobody accepts a certificate that was issued to it, whatever its key.
 *
 * @param expiresAt all its certificates have expired by this time
 */
public record RetiredRouter(RouterId id, Meta meta, String name, Instant expiresAt) implements Entity {}
