package io.zitipekko.actors.model.entity;

/** The right that a service policy grants. The wire number is {@code ordinal() + 1} (protocol/03 section 4.3). */
public enum PolicyType {
    DIAL,
    BIND
}
