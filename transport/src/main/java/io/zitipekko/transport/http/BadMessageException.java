package io.zitipekko.transport.http;

import java.io.IOException;

/** An HTTP message that cannot be read or forwarded. */
public final class BadMessageException extends IOException {
    private static final long serialVersionUID = 1L;

    public static final String TOO_LARGE = "431 Request Header Fields Too Large";

    /** Of the response that refuses it, such as {@code 400 Bad Request}. */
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
