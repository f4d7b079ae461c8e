package io.zitipekko.api.portal;

/** The answer to a change: the id of its request or device. */
record Changed(String id) {}
