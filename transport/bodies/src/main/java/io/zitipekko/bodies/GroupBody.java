package io.zitipekko.bodies;

import org.jspecify.annotations.Nullable;

/** A group of people. */
public record GroupBody(String id, String name, @Nullable String displayName, int people, int devices) {}
