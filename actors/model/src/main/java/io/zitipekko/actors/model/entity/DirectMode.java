package io.zitipekko.actors.model.entity;

import io.zitipekko.actors.model.id.DirectModeId;

/** Exists while the network has direct paths on. */
public record DirectMode(DirectModeId id, Meta meta) implements Entity {}
