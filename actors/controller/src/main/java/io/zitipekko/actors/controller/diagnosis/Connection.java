package io.zitipekko.actors.controller.diagnosis;

/**
 * One of the connections that a dial depends on.
 *
 * @param kind {@code api}, {@code cluster}, {@code control}, {@code edge}, {@code link} or {@code service}
 * @param protection the TLS version and group, or why they are unknown. For a service connection, what its ends prove
 * @param seenBy whose word this is; empty if it is unknown
 */
public record Connection(String kind, String from, String to, String protection, String seenBy) {}
