package io.zitipekko.actors.controller.oidc;

/**
 * Refuses a request in the form of OAuth (RFC 6749 section 5.2). Has no stack trace, because a refusal is no program
 * error.
 */
public final class OidcException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The error codes that clients know. */
    public enum Code {
        INVALID_REQUEST,
        INVALID_CLIENT,
        INVALID_GRANT,
        INVALID_SCOPE,
        UNAUTHORIZED_CLIENT,
        UNSUPPORTED_GRANT_TYPE,
        ACCESS_DENIED;

        /** The code as clients see it, e.g. {@code invalid_grant}. */
        public String wireName() {
            return name().toLowerCase(java.util.Locale.ROOT);
        }
    }

    private final Code code;

    /** @param description text for people; contains no secret and no text from the request */
    public OidcException(Code code, String description) {
        super(description, null, false, false);
        this.code = code;
    }

    public Code code() {
        return code;
    }
}
