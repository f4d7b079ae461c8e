package io.zitipekko.actors.router;

/** No suitable controller is connected. */
public final class NoControllerException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public NoControllerException(ControllerPreference preference) {
        super(
                preference instanceof ControllerPreference.Only only
                        ? "controller " + only.controller() + " is not connected"
                        : "no controller connected");
    }
}
