package io.zitipekko.actors.model.pattern;

import java.util.Objects;

/** The check of a caller's input takes too long. Has no stack trace, because it is an answer and not a fault. */
public final class TooSlowException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public TooSlowException(String message) {
        super(message, null, false, false);
    }

    /** Never null. */
    @Override
    public String getMessage() {
        return Objects.requireNonNull(super.getMessage());
    }
}
