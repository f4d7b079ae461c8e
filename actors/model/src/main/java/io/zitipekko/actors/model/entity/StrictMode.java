package io.zitipekko.actors.model.entity;

import io.zitipekko.actors.model.id.StrictModeId;

/** Exists while the network is strict. */
public record StrictMode(StrictModeId id, Meta meta) implements Entity {}
