package io.zitipekko.terminal;

/** Ends a command with an error. The user reads only the message: one line with cause and remedy. */
public final class CommandFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public CommandFailure(String message) {
        super(message);
    }

    public CommandFailure(String message, Throwable cause) {
        super(message, cause);
    }
}
