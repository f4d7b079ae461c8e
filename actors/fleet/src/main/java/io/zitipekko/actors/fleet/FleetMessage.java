package io.zitipekko.actors.fleet;

/** A message between members of the fleet's cluster. It needs a name in {@link FleetSerializer}. */
public interface FleetMessage {}
