package io.zitipekko.actors.token;

import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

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
    private final @Nullable String subject;

    public InvalidTokenException(Reason reason, String message) {
        this(reason, message, null);
    }

    /** @param subject whom the token names, only if its signature was verified */
    public InvalidTokenException(Reason reason, String message, @Nullable String subject) {
        super(message, null, false, false);
        this.reason = reason;
        this.subject = subject;
    }

    /** Never null. */
    @Override
    public String getMessage() {
        return Objects.requireNonNull(super.getMessage());
    }

    public Reason reason() {
        return reason;
    }

    /** For the record of the refusal. Empty unless this network has signed the token. */
    public Optional<String> subject() {
        return Optional.ofNullable(subject);
    }
}
