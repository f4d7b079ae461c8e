package io.zitipekko.actors.tunneler.overlay;

/**
 * An identity of the engine at one moment.
 *
 * @param key tells it from the others, whose names may be the same: its file, for example
 */
public record ServedIdentity(String key, Overlay overlay, Catalog catalog) {}
