package io.zitipekko.actors.controller.log;

/**
 * A message between controllers about the model.
 * {@link io.zitipekko.actors.controller.log.artery.PeerMessageSerializer} has its wire form.
 */
public interface PeerMessage {}
