package io.zitipekko.actors.controller.fabric.peer;

import io.zitipekko.actors.controller.cluster.ControllerMessage;
import io.zitipekko.actors.controller.cluster.WireName;

/**
 * Asks another controller for everything that it knows of the fabric.
 *
 * @param after number of the last update that arrived from it; 0 for none
 */
@WireName("NewsWanted")
public record SyncRequest(long after) implements ControllerMessage {}
