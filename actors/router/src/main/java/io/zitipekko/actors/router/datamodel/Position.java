package io.zitipekko.actors.router.datamodel;

/** The index that the model has reached; 0 while there is no model. */
public record Position(long index, String timelineId) {}
