package io.zitipekko.actors.model.entity;

/**
 * Finds the external id of an identity in a certificate of a third party's authority (protocol/06 section 6.8). Takes
 * all values at the location, keeps those that match, and splits them into parts.
 *
 * @param index the position of the external id among all parts, from 0
 */
public record ExternalIdClaim(
        Location location, Matcher matcher, String matcherCriteria, Parser parser, String parserCriteria, int index) {
    /** The place of the values in the certificate. */
    public enum Location {
        COMMON_NAME,
        SAN_URI,
        SAN_EMAIL
    }

    /** Selects the values to use. */
    public enum Matcher {
        ALL,
        PREFIX,
        SUFFIX,
        /** Selects URIs by their scheme. */
        SCHEME
    }

    /** Splits a value into parts. */
    public enum Parser {
        /** The whole value is one part. */
        NONE,
        SPLIT
    }
}
