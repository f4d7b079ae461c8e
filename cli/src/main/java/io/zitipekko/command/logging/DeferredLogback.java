package io.zitipekko.command.logging;

import ch.qos.logback.classic.spi.LogbackServiceProvider;
import org.jspecify.annotations.Nullable;
import org.slf4j.ILoggerFactory;
import org.slf4j.IMarkerFactory;
import org.slf4j.Logger;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.BasicMarkerFactory;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.NOPMDCAdapter;
import org.slf4j.spi.LoggingEventBuilder;
import org.slf4j.spi.MDCAdapter;
import org.slf4j.spi.SLF4JServiceProvider;

/**
 * Starts Logback at the first line of level INFO or above, because most commands log none. Until then DEBUG and TRACE
 * are off. Afterwards all new loggers are Logback's own. There is no MDC, which our formats do not show. Public for
 * SLF4J.
 */
public final class DeferredLogback implements SLF4JServiceProvider {
    private static volatile @Nullable ILoggerFactory logback;

    private final IMarkerFactory markers = new BasicMarkerFactory();
    private final MDCAdapter mdc = new NOPMDCAdapter();

    /** Logback's loggers. Other threads wait while it starts. */
    static synchronized ILoggerFactory started() {
        if (logback == null) {
            LogbackServiceProvider provider = new LogbackServiceProvider();
            provider.initialize();
            logback = provider.getLoggerFactory();
        }
        return logback;
    }

    @Override
    public ILoggerFactory getLoggerFactory() {
        ILoggerFactory running = logback;
        return running == null ? new EarlyLoggers() : running;
    }

    @Override
    public IMarkerFactory getMarkerFactory() {
        return markers;
    }

    @Override
    public MDCAdapter getMDCAdapter() {
        return mdc;
    }

    @Override
    public String getRequestedApiVersion() {
        return "2.0.99";
    }

    @Override
    public void initialize() {}

    /** The loggers while Logback has not started. */
    static final class EarlyLoggers implements ILoggerFactory {
        @Override
        public Logger getLogger(String name) {
            return new EarlyLogger(name);
        }
    }

    /** A logger from before the start. It hands each line to Logback's logger of its name. */
    @SuppressWarnings("serial") // never serialized
    private static final class EarlyLogger extends LegacyAbstractLogger {
        private volatile @Nullable Logger target;

        EarlyLogger(String name) {
            this.name = name;
        }

        private Logger target() {
            Logger known = target;
            if (known == null) {
                known = started().getLogger(name);
                target = known;
            }
            return known;
        }

        @Override
        public boolean isTraceEnabled() {
            return logback != null && target().isTraceEnabled();
        }

        @Override
        public boolean isDebugEnabled() {
            return logback != null && target().isDebugEnabled();
        }

        @Override
        public boolean isInfoEnabled() {
            return target().isInfoEnabled();
        }

        @Override
        public boolean isWarnEnabled() {
            return target().isWarnEnabled();
        }

        @Override
        public boolean isErrorEnabled() {
            return target().isErrorEnabled();
        }

        @Override
        public LoggingEventBuilder makeLoggingEventBuilder(Level level) {
            return target().makeLoggingEventBuilder(level);
        }

        @Override
        protected @Nullable String getFullyQualifiedCallerName() {
            return null;
        }

        @Override
        protected void handleNormalizedLoggingCall(
                Level level,
                @Nullable Marker marker,
                String pattern,
                @Nullable Object @Nullable [] arguments,
                @Nullable Throwable failure) {
            makeLoggingEventBuilder(level)
                    .setCause(failure)
                    .log(pattern, arguments == null ? new Object[0] : arguments);
        }
    }
}
