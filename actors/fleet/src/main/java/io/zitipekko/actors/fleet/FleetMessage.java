package io.zitipekko.actors.fleet;

/** A message between members of the fleet's cluster. Jackson writes it as CBOR. */
public interface FleetMessage {}
