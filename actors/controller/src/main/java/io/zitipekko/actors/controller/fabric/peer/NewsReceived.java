package io.zitipekko.actors.controller.fabric.peer;

import io.zitipekko.actors.controller.cluster.WireName;
import io.zitipekko.actors.controller.cluster.ControllerMessage;

/**
 * Says that parts of an answer to {@link NewsWanted} have arrived, so that the next ones follow.
 *
 * @param parts their number so far
 */
@WireName("NewsReceived")
public record NewsReceived(int parts) implements ControllerMessage {}
