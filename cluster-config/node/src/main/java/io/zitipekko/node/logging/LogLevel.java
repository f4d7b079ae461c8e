package io.zitipekko.node.logging;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.event.Level;

/** OpenZiti's log levels. SLF4J has none above {@code ERROR}, so the first three mean the same. */
public enum LogLevel {
    PANIC(0, Level.ERROR),
    FATAL(1, Level.ERROR),
    ERROR(2, Level.ERROR),
    WARN(3, Level.WARN),
    INFO(4, Level.INFO),
    DEBUG(5, Level.DEBUG),
    TRACE(6, Level.TRACE);

    private final int code;
    private final Level level;

    LogLevel(int code, Level level) {
        this.code = code;
        this.level = level;
    }

    /** @throws IllegalArgumentException for an unknown name, with the valid ones */
    public static LogLevel named(String name) {
        String wanted = name.strip().toLowerCase(Locale.ROOT);
        return Arrays.stream(values())
                .filter(level -> level.toString().equals(wanted) || (level == WARN && wanted.equals("warning")))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(unknown("'" + name + "'")));
    }

    public static Optional<LogLevel> ofCode(int code) {
        return Arrays.stream(values()).filter(level -> level.code == code).findFirst();
    }

    /** The error message for a value that is no level. */
    public static String unknown(Object value) {
        return "unknown log level " + value + " (expected: "
                + Arrays.stream(values()).map(LogLevel::toString).collect(Collectors.joining(", ")) + ")";
    }

    /** The byte in an agent request (protocol/07 section 18). */
    public byte code() {
        return (byte) code;
    }

    public Level slf4j() {
        return level;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
