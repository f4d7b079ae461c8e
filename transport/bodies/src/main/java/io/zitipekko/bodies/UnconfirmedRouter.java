package io.zitipekko.bodies;

/** An excluded router that may still have circuits. */
public record UnconfirmedRouter(String id, String name, String cause, String fingerprint) {}
