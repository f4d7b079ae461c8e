package io.zitipekko.actors.controller.fleet;

import io.zitipekko.actors.controller.cluster.ControllerMessage;
import io.zitipekko.actors.controller.cluster.WireName;

/**
 * A controller tells the others about its part in the actor cluster.
 *
 * @param address {@code host:port} of its fleet port
 * @param memberSince milliseconds since 1970 at which it became a member; 0 while it is none
 */
@WireName("FleetNews")
public record FleetUpdate(String address, long memberSince) implements ControllerMessage {}
