package io.zitipekko.actors.controller.raft;

import io.zitipekko.transport.text.Cause;
import org.jspecify.annotations.Nullable;

/** The model's log is unusable. The message is one line for an operator: the place, the problem and the remedy. */
public final class RaftLogException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public RaftLogException(String message) {
        this(message, null);
    }

    public RaftLogException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** The message of the innermost cause of {@code fault}. */
    public static String reason(Throwable fault) {
        Throwable at = fault;
        while (at.getCause() != null && at.getCause() != at) {
            at = at.getCause();
        }
        return Cause.text(at);
    }
}
