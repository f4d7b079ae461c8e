package io.zitipekko.actors.router;

/** No suitable controller is connected. */
public final class NoControllerException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public NoControllerException(ControllerPreference preference) {
        super("no controller connected for " + preference);
    }
}
