package io.zitipekko.actors.controller.login;

/**
 * The result of checking the external signers' tokens in a request. If all tokens fail, the caller gets the result that
 * stands last in this list.
 */
public enum TokenAnswer {
    /** One token is valid. */
    GOOD,
    /** No token has an allowed signer and an identity that may use it. */
    MISSING,
    /** A token names an allowed signer but is not valid. */
    INVALID,
    /** A token was valid but has expired. */
    EXPIRED,
    /** A token is valid, but its SSO provider's rules refuse it. Its owner may know why. */
    REFUSED,
    /** The same, because its login was not made for this network: an app has tried a "user session". */
    UNBOUND
}
