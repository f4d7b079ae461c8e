package io.zitipekko.command.logging;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Stands in for standard error, and logs what is printed there: the failure of a command, uncaught exceptions, and the
 * last words of libraries. A command's failure and a stack trace are errors; all else is a warning.
 */
final class PrintedLines extends PrintStream {
    private static final String FAILURE = "ziti-pekko: ";
    private static final String PEKKO_ERROR = "[ERROR]";
    private static final int MAX_LINE = 16_000;
    private static final Pattern STACK_TRACE = Pattern.compile("\t|Caused by: ");

    private final Lines lines;
    private boolean inStackTrace;

    PrintedLines(Logger log) {
        this(new Lines(log));
    }

    private PrintedLines(Lines lines) {
        super(lines, true, StandardCharsets.UTF_8);
        this.lines = lines;
    }

    /**
     * {@link Throwable#printStackTrace} locks this stream, prints the exception itself by this method, and then each line
     * of its trace. One entry takes their place. Pekko prints a message with its trace in one call.
     */
    @Override
    public synchronized void println(@Nullable Object printed) {
        if (printed instanceof Throwable exception) {
            String before = lines.take().strip();
            lines.log.error("{}", before.isEmpty() ? exception.toString() : before, exception);
            inStackTrace = true;
        } else if (!inStackTrace
                || !STACK_TRACE.matcher(String.valueOf(printed)).lookingAt()) {
            inStackTrace = false;
            lines.log(lines.take() + printed);
        }
    }

    private static final class Lines extends OutputStream {
        private final Logger log;
        private final ByteArrayOutputStream line = new ByteArrayOutputStream();

        Lines(Logger log) {
            this.log = log;
        }

        @Override
        public synchronized void write(int b) {
            if (b != '\n') {
                if (line.size() < MAX_LINE) {
                    line.write(b);
                }
                return;
            }
            log(take());
        }

        void log(String printed) {
            String text = printed.stripTrailing();
            if (text.startsWith(FAILURE)) {
                log.error("{}", text.substring(FAILURE.length()));
            } else if (text.startsWith(PEKKO_ERROR)) {
                log.error("{}", text);
            } else if (!text.isEmpty()) {
                log.warn("{}", text);
            }
        }

        /** Removes and returns the unfinished line. */
        synchronized String take() {
            String text = line.toString(StandardCharsets.UTF_8);
            line.reset();
            return text;
        }
    }
}
