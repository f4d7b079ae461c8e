package io.zitipekko.actors.token;

import java.util.Objects;

/**
 * A token was refused. The message has the reason but never the token. Has no stack trace, because it is an answer and
 * not a fault.
 */
public final class InvalidTokenException extends Exception {
    private static final long serialVersionUID = 1L;

    /** The reasons that API answers distinguish. */
    public enum Reason {
        /** Not a token of this network: its form, key, algorithm, signature or claims are wrong. */
        INVALID,
        /** A token of this network that has expired. */
        EXPIRED
    }

    private final Reason reason;

    public InvalidTokenException(Reason reason, String message) {
        super(message, null, false, false);
        this.reason = reason;
    }

    /** Never null. */
    @Override
    public String getMessage() {
        return Objects.requireNonNull(super.getMessage());
    }

    public Reason reason() {
        return reason;
    }
}
