package io.zitipekko.command.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import io.zitipekko.config.LogFormat;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Writes the log, in a format that can be chosen after the start. Keeps the original standard error, because
 * {@link PrintedLines} may replace it. Public for {@code logback.xml}.
 */
public final class StandardErrorAppender extends UnsynchronizedAppenderBase<ILoggingEvent> {
    private final PrintStream out;
    private final boolean journal;
    private volatile LogFormat format = LogFormat.TEXT;

    public StandardErrorAppender() {
        this(System.err, Journal.readsStandardError());
    }

    StandardErrorAppender(PrintStream out, boolean journal) {
        this.out = out;
        this.journal = journal;
    }

    void use(LogFormat chosen) {
        format = chosen;
    }

    LogFormat format() {
        return format;
    }

    /** Whether a program reads the lines, and expects a level on each. */
    boolean isParsed() {
        return journal || format == LogFormat.JSON;
    }

    @Override
    protected void append(ILoggingEvent event) {
        LogEntry entry = LogEntry.of(event);
        // JSON keeps its time in the journal, because the tools behind 'journalctl -o cat' need it.
        List<String> lines =
                format == LogFormat.JSON ? List.of(JsonFormat.line(entry)) : TextFormat.lines(entry, !journal);
        StringBuilder text = new StringBuilder();
        for (String line : lines) {
            text.append(journal ? Journal.prefix(entry.level()) : "")
                    .append(line)
                    .append('\n');
        }
        // One write keeps the entries of threads apart. The encoding turns an unpaired surrogate into '?'.
        out.writeBytes(text.toString().getBytes(StandardCharsets.UTF_8));
        out.flush();
    }
}
