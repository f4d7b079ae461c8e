package io.zitipekko.management;

/**
 * A request to the management API failed. The message is one line with the request, the controller's answer and a
 * remedy, if there is one.
 */
public final class ManagementException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public ManagementException(String message) {
        super(message);
    }

    public ManagementException(String message, Throwable cause) {
        super(message, cause);
    }
}
