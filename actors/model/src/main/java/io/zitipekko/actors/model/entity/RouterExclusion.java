package io.zitipekko.actors.model.entity;

import io.zitipekko.actors.model.id.RouterExclusionId;
import io.zitipekko.actors.model.id.RouterId;

/**
 * Whether the holder of a router's certificate knows that it is out of the network. Until then it may keep its circuits.
 *
 * @param routerId the router may no longer exist, or have another certificate
 * @param name its name at that time
 * @param settled whether it has confirmed, or an administrator has dismissed it
 */
public record RouterExclusion(RouterExclusionId id, Meta meta, RouterId routerId, String name, boolean settled)
        implements Entity {}
