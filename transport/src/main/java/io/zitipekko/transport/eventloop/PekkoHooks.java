package io.zitipekko.transport.eventloop;

import io.zitipekko.transport.retry.LogOnce;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Some classes rely on behavior that Pekko does not promise, and another version of Pekko may take it away without an
 * error. This class makes that visible, with one warning per hook and process.
 */
public final class PekkoHooks {
    private static final Logger LOG = LoggerFactory.getLogger(PekkoHooks.class);
    private static final LogOnce WARNINGS = new LogOnce();

    private PekkoHooks() {}

    /** @param effect what was not found, and what follows from it */
    public static void missing(String effect) {
        if (WARNINGS.isDue(effect)) {
            LOG.warn(
                    "Pekko hook is missing: {}. Use the Pekko version and settings that this release ships with",
                    effect);
        }
    }
}
