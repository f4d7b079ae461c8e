package io.zitipekko.transport.trace;

import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.StatusCode;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** One step of a dial, from its start to {@link #end}. Thread-safe. */
public final class Span {
    /** Peers write some of the texts, and spans wait in memory for their collector. */
    private static final int MAX_TEXT = 500;

    private final io.opentelemetry.api.trace.Span span;
    private final AtomicBoolean ended = new AtomicBoolean();

    Span(io.opentelemetry.api.trace.Span span) {
        this.span = span;
    }

    /** The context for the next node. A node that records nothing passes on the one that it got. */
    SpanContext context() {
        return span.getSpanContext();
    }

    public Span with(String attribute, String value) {
        span.setAttribute(attribute, bounded(value));
        return this;
    }

    /** Ends the span in good order. Only the first end counts. */
    public void end() {
        end(null);
    }

    /** @param reason why the work failed; null if it succeeded */
    public void end(@Nullable String reason) {
        if (ended.compareAndSet(false, true)) {
            if (reason != null) {
                span.setStatus(StatusCode.ERROR, bounded(reason));
            }
            span.end();
        }
    }

    private static String bounded(String text) {
        return text.substring(0, Math.min(text.length(), MAX_TEXT));
    }
}
