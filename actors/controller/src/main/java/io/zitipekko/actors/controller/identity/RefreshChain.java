package io.zitipekko.actors.controller.identity;

import io.zitipekko.actors.token.oidc.OidcClaims;
import java.util.UUID;

/**
 * A chain of refresh tokens, in which each token replaced the previous one. All their ids start with the id of the
 * first token. One revocation can therefore end all tokens of a chain up to a certain time. A client that refreshes for
 * months needs one revocation instead of thousands.
 */
public final class RefreshChain {
    private static final char SEPARATOR = '.';

    private RefreshChain() {}

    /** The id of the first token of a new chain. */
    public static String begin() {
        return UUID.randomUUID().toString();
    }

    /** The id of the token that replaces {@code former}. */
    public static String next(OidcClaims former) {
        return id(former) + SEPARATOR + UUID.randomUUID().toString().substring(0, 13);
    }

    /** The id of the token's chain. */
    public static String id(OidcClaims token) {
        int end = token.tokenId().indexOf(SEPARATOR);
        return end < 0 ? token.tokenId() : token.tokenId().substring(0, end);
    }
}
