package io.zitipekko.transport.verified;

/** The identity at the other end of a connection. It has proved its key, and a controller has confirmed its permission. */
public record VerifiedPeer(String identityId, String identityName) {}
