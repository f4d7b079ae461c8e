package io.zitipekko.node.logging;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Changes the log level of this process. SLF4J cannot, so the program that chose the backend supplies the way. */
public final class LogLevelSwitch {
    private static final Logger LOG = LoggerFactory.getLogger(LogLevelSwitch.class);

    private static @Nullable Consumer<Level> backend;

    private LogLevelSwitch() {}

    /** @param setLevel null if the level cannot be changed */
    public static synchronized void connect(@Nullable Consumer<Level> setLevel) {
        backend = setLevel;
    }

    /** Returns false if no backend is connected. */
    public static synchronized boolean set(LogLevel level) {
        if (backend == null) {
            return false;
        }
        // The log must say why it goes quiet, so write the line under whichever level lets it through.
        if (LOG.isInfoEnabled()) {
            LOG.info("log level set to {}", level);
            backend.accept(level.slf4j());
        } else {
            backend.accept(level.slf4j());
            LOG.info("log level set to {}", level);
        }
        return true;
    }
}
