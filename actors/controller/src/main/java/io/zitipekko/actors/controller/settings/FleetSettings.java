package io.zitipekko.actors.controller.settings;

import io.zitipekko.actors.fleet.FleetPort;

/**
 * A controller's part in the actor cluster.
 *
 * @param port its port for the cluster
 * @param mostRouters largest number of routers in the cluster
 */
public record FleetSettings(FleetPort port, int mostRouters) {
    public static final int DEFAULT_MAX_ROUTERS = 50;
}
