package io.zitipekko.bodies.json;

/** A field of a response has a value that it cannot have. */
public final class MalformedResponse extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    MalformedResponse(String message, Throwable cause) {
        super(message, cause);
    }
}
