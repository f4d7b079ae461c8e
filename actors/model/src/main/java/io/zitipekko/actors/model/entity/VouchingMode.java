package io.zitipekko.actors.model.entity;

import io.zitipekko.actors.model.id.VouchingModeId;

/** Exists if 0.7.0 had trusted routers on. */
public record VouchingMode(VouchingModeId id, Meta meta) implements Entity {}
