package io.zitipekko.actors.tunneler.proxy;

import java.io.IOException;

/** An HTTP message that the proxy cannot forward. */
public final class BadMessageException extends IOException {
    private static final long serialVersionUID = 1L;

    /** Of the proxy's own response, such as {@code 400 Bad Request}. */
    public final String status;

    public BadMessageException(String status, String reason) {
        super(reason);
        this.status = status;
    }

    public static BadMessageException ofClient(String reason) {
        return new BadMessageException("400 Bad Request", reason);
    }

    public static BadMessageException ofServer(String reason) {
        return new BadMessageException("502 Bad Gateway", reason);
    }
}
