package io.zitipekko.actors.tunneler.overlay;

import java.util.Locale;

/** Clients get a required terminator first, and a failed one last. */
public enum Precedence {
    DEFAULT,
    REQUIRED,
    FAILED;

    /** The spelling of configs. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
