package io.zitipekko.actors.controller.cluster;

/**
 * A message between controllers that does not go through the log, and may be lost. Jackson writes it as CBOR. So it is a
 * record of texts, numbers, instants and collections of them, and keeps its fields' names in later releases. It needs
 * a {@link WireName}.
 */
public interface ControllerMessage {}
