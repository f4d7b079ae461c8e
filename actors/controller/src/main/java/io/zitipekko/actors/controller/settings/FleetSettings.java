package io.zitipekko.actors.controller.settings;

import io.zitipekko.actors.fleet.FleetPort;

/**
 * A controller's part in the cluster of a router fleet.
 *
 * @param port its port for the cluster
 * @param mostRouters largest number of routers in the cluster. While one member cannot be reached, no new one becomes a
 *     full member, so a large cluster is seldom complete
 */
public record FleetSettings(FleetPort port, int mostRouters) {
    public static final int DEFAULT_MOST_ROUTERS = 50;
}
