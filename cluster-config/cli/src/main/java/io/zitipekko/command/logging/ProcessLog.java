package io.zitipekko.command.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import io.zitipekko.config.LogFormat;
import io.zitipekko.node.logging.LogLevelSwitch;
import java.io.PrintStream;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/** The log of this process, as {@code logback.xml} sets it up. Under a user's own Logback file, the format is that file's. */
public final class ProcessLog {
    /** Environment variable with the format. */
    public static final String FORMAT = "ZITI_PEKKO_LOG_FORMAT";

    private ProcessLog() {}

    /** Call it before any other thread starts: SLF4J prints a warning if one logs during the setup. */
    public static void start() {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext logback) {
            LogLevelSwitch.connect(level -> setLevel(logback, Level.convertAnSLF4JLevel(level)));
        }
    }

    /** Libraries stay at WARN or above: their debug lines are a flood, and may hold secrets. */
    static void setLevel(LoggerContext logback, Level level) {
        logback.getLogger("io.zitipekko").setLevel(level);
        logback.getLogger(Logger.ROOT_LOGGER_NAME).setLevel(level.isGreaterOrEqual(Level.WARN) ? level : Level.WARN);
    }

    /** Returns whether standard error was replaced, so that all that is printed there becomes log entries. */
    static boolean use(LogFormat format) {
        Optional<StandardErrorAppender> appender = appender();
        appender.ifPresent(one -> one.use(format));
        boolean parsed = appender.filter(StandardErrorAppender::isParsed).isPresent();
        if (parsed) {
            PrintStream printed = new PrintedLines(LoggerFactory.getLogger("stderr"));
            System.setErr(printed);
            redirectPekko(printed);
        }
        return parsed;
    }

    /**
     * While an actor system starts or stops, Pekko prints its warnings to Scala's console. That keeps the standard output
     * of its first use. The real one must stay, because events may go there.
     */
    private static void redirectPekko(PrintStream printed) {
        PrintStream out = System.out;
        System.setOut(printed);
        try {
            var unused = scala.Console.out();
        } finally {
            System.setOut(out);
        }
    }

    public static LogFormat format() {
        return appender().map(StandardErrorAppender::format).orElse(LogFormat.TEXT);
    }

    private static Optional<StandardErrorAppender> appender() {
        return LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME) instanceof Logger root
                        && root.getAppender("STDERR") instanceof StandardErrorAppender own
                ? Optional.of(own)
                : Optional.empty();
    }
}
