package io.zitipekko.actors.controller.raft;

/**
 * A message between controllers about the model.
 * {@link PeerMessageSerializer} has its wire form.
 */
public interface PeerMessage {}
