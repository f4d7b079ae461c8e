package io.zitipekko.transport;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.core.AppenderBase;

/** Pekko's threads have a handler of their own, which only logs. This passes its lines on to {@link UncaughtExceptions}. */
public final class UncaughtInPekko extends AppenderBase<ILoggingEvent> {
    private static final String START = "Uncaught error from thread [";

    @Override
    protected void append(ILoggingEvent event) {
        String message = event.getFormattedMessage();
        if (message.startsWith(START) && event.getThrowableProxy() instanceof ThrowableProxy proxy) {
            UncaughtExceptions.record(message.substring(START.length(), message.indexOf(']')), proxy.getThrowable());
        }
    }
}
