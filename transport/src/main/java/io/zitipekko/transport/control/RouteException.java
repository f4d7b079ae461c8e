package io.zitipekko.transport.control;

import java.util.Objects;

/** A route cannot be set up. The controller passes the text on to the dialing SDK. */
public final class RouteException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final RouteErrorCode error;

    public RouteException(RouteErrorCode error, String message) {
        super(message);
        this.error = Objects.requireNonNull(error, "error");
    }

    public RouteException(RouteErrorCode error, String message, Throwable cause) {
        super(message, cause);
        this.error = Objects.requireNonNull(error, "error");
    }

    /** Never null. */
    @Override
    public String getMessage() {
        return Objects.requireNonNull(super.getMessage());
    }

    public RouteErrorCode error() {
        return error;
    }
}
