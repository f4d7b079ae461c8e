package io.zitipekko.actors.controller.fabric.peer;

import io.zitipekko.actors.controller.cluster.ControllerMessage;
import io.zitipekko.actors.controller.cluster.WireName;

/**
 * Says that parts of an answer to {@link SyncRequest} have arrived, so that the next ones follow.
 *
 * @param parts their number so far
 */
@WireName("NewsReceived")
public record SyncAck(int parts) implements ControllerMessage {}
