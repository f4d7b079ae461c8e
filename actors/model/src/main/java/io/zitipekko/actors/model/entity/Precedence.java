package io.zitipekko.actors.model.entity;

/**
 * The rank of a terminator: required first, then default, then failed. The wire number is the ordinal
 * (protocol/03 section 4.1).
 */
public enum Precedence {
    DEFAULT,
    REQUIRED,
    FAILED
}
