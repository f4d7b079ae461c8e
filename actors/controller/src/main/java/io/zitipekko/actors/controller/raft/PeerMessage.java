package io.zitipekko.actors.controller.raft;

/**
 * A message between controllers about the model.
 * {@link io.zitipekko.actors.controller.raft.artery.PeerMessageSerializer} has its wire form.
 */
public interface PeerMessage {}
