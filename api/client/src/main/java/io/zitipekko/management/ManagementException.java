package io.zitipekko.management;

/**
 * A request to the management API failed. The message is one line with the reason, a remedy if there is one, and
 * the request.
 */
public final class ManagementException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int status;

    public ManagementException(String message) {
        this(message, 0);
    }

    /** The controller responded with an error. */
    public ManagementException(String message, int status) {
        super(message);
        this.status = status;
    }

    public ManagementException(String message, Throwable cause) {
        super(message, cause);
        this.status = 0;
    }

    /** The HTTP status of the controller's response; 0 if there was none. */
    public int status() {
        return status;
    }
}
