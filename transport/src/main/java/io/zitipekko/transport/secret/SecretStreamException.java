package io.zitipekko.transport.secret;

/**
 * The end-to-end encryption cannot continue, so the connection must close. The message never contains keys or content.
 */
public final class SecretStreamException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public SecretStreamException(String message) {
        super(message);
    }

    /** A verified connection has ended without the peer's last message. */
    public static SecretStreamException truncated() {
        return new SecretStreamException("the connection ended before the peer had finished: data may be missing");
    }
}
