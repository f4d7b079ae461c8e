package io.zitipekko.transport.verified;

import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.text.Explanation;
import java.util.concurrent.TimeoutException;

/** The ends did not agree on a connection. */
public final class VerificationException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final boolean declined;

    VerificationException(String message) {
        this(message, false);
    }

    VerificationException(String message, boolean declined) {
        super(message);
        this.declined = declined;
    }

    static VerificationException of(Throwable failure) {
        Throwable cause = Cause.of(failure);
        return cause instanceof VerificationException known
                ? known
                : new VerificationException(
                        cause instanceof TimeoutException
                                ? "the other end did not answer during the handshake"
                                : "verification failed: " + Explanation.of(cause));
    }

    /** No proof was wrong, so the message must not suggest an attack. */
    static VerificationException circuitClosed(RuntimeException reason) {
        return new VerificationException("the circuit closed during the handshake: " + Explanation.of(reason));
    }

    /**
     * Whether the host refused after a good handshake. Dial again then: the next dial needs no handshake, so the
     * controller sees the refusal and tries other hosts.
     */
    public boolean isWorthAnotherDial() {
        return declined;
    }
}
