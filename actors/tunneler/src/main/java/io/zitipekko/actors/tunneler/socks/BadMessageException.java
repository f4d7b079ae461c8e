package io.zitipekko.actors.tunneler.socks;

import java.io.IOException;

/** An HTTP message that the proxy cannot forward. */
final class BadMessageException extends IOException {
    private static final long serialVersionUID = 1L;

    /** Of the proxy's own response, such as {@code 400 Bad Request}. */
    final String status;

    BadMessageException(String status, String reason) {
        super(reason);
        this.status = status;
    }

    static BadMessageException ofClient(String reason) {
        return new BadMessageException("400 Bad Request", reason);
    }

    static BadMessageException ofServer(String reason) {
        return new BadMessageException("502 Bad Gateway", reason);
    }
}
