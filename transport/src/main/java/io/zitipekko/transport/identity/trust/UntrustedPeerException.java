package io.zitipekko.transport.identity.trust;

import java.util.Objects;

/**
 * A peer's certificates do not prove an identity that we trust. The message names the failed check. This is a checked
 * exception, so that every caller handles it.
 */
public final class UntrustedPeerException extends Exception {
    private static final long serialVersionUID = 1L;

    /** The failures that have a usual cause. */
    public enum Fault {
        UNKNOWN_ISSUER,
        /** A trusted CA has the issuer's name, but another key. */
        OTHER_KEY,
        /** A certificate of the path has expired, or is not valid yet. */
        DATES,
        OTHER
    }

    private final Fault fault;

    /** Has no stack trace, because each log-in with a leaf alone causes one, and the message tells everything. */
    public UntrustedPeerException(String message) {
        this(message, Fault.OTHER);
    }

    UntrustedPeerException(String message, Fault fault) {
        super(message, null, false, false);
        this.fault = fault;
    }

    public UntrustedPeerException(String message, Throwable cause) {
        super(message, cause);
        this.fault = Fault.OTHER;
    }

    /** Whether the peer is under another CA, rather than under ours with a fault such as an expired certificate. */
    public boolean hasUnknownIssuer() {
        return fault == Fault.UNKNOWN_ISSUER;
    }

    public Fault fault() {
        return fault;
    }

    /** Never null. */
    @Override
    public String getMessage() {
        return Objects.requireNonNull(super.getMessage());
    }
}
