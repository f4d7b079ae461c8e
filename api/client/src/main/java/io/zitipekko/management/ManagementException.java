package io.zitipekko.management;

/**
 * A request to the management API failed. The message is one line with the reason, a remedy if there is one, and
 * the request.
 */
public final class ManagementException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int status;

    private final String code;
    private final String reason;

    public ManagementException(String message) {
        this(message, 0);
    }

    public ManagementException(String message, int status) {
        this(message, status, "");
    }

    /** The controller responded with an error. */
    public ManagementException(String message, int status, String code) {
        this(message, status, code, message);
    }

    ManagementException(String message, int status, String code, String reason) {
        super(message);
        this.reason = reason;
        this.code = code;
        this.status = status;
    }

    public ManagementException(String message, Throwable cause) {
        super(message, cause);
        this.status = 0;
        this.code = "";
        this.reason = message;
    }

    /** The HTTP status of the controller's response; 0 if there was none. */
    public int status() {
        return status;
    }

    /** The controller's reason, without the request and its codes. The whole message if it gave none. */
    public String reason() {
        return reason;
    }

    /** The error code of that response; empty if there was none. */
    public String code() {
        return code;
    }
}
