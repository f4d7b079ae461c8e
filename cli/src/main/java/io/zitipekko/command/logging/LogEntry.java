package io.zitipekko.command.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import io.zitipekko.node.logging.LogNames;
import io.zitipekko.transport.logging.LogField;
import io.zitipekko.transport.system.SystemText;
import io.zitipekko.transport.text.Explanation;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.KeyValuePair;

/**
 * What both formats write of a logging event.
 *
 * @param fields ids and names, in the order of {@link LogField}
 */
record LogEntry(
        Instant time,
        Level level,
        String logger,
        String message,
        Map<String, String> fields,
        @Nullable IThrowableProxy exception) {
    /** A peer may have chosen an id. */
    private static final int MAX_FIELD = 1_000;

    /** Looks up the names and ids that the statement did not give. */
    static LogEntry of(ILoggingEvent event) {
        List<KeyValuePair> pairs = Objects.requireNonNullElse(event.getKeyValuePairs(), List.of());
        Map<String, String> fields = new LinkedHashMap<>();
        for (LogField field : LogField.values()) {
            String id = value(pairs, field.idKey());
            String name = value(pairs, field.nameKey());
            if (field == LogField.SERVICE && id == null && name != null) {
                id = LogNames.serviceId(name).orElse(null);
            }
            if (id != null) {
                fields.put(field.idKey(), id);
                name = name == null ? LogNames.of(field, id).orElse(null) : name;
            }
            if (name != null) {
                fields.put(field.nameKey(), name);
            }
        }
        String message = String.valueOf(event.getFormattedMessage());
        // Pekko and Ratis quote the system's errors. Our own lines are English, and may quote a user's text.
        if (event.getLoggerName().startsWith("org.apache.")) {
            message = SystemText.inEnglish(message);
        }
        return new LogEntry(
                event.getInstant(),
                event.getLevel(),
                event.getLoggerName(),
                event.getLevel().isGreaterOrEqual(Level.INFO) && event.getThrowableProxy() == null
                        ? Explanation.withoutClassNames(message)
                        : message,
                fields,
                event.getThrowableProxy());
    }

    /** Empty without an exception. */
    String stackTrace() {
        return exception == null ? "" : SystemText.inEnglish(ThrowableProxyUtil.asString(exception));
    }

    private static @Nullable String value(List<KeyValuePair> pairs, String key) {
        for (KeyValuePair pair : pairs) {
            if (key.equals(pair.key)) {
                return cut(String.valueOf(pair.value), MAX_FIELD);
            }
        }
        return null;
    }

    static String cut(String text, int max) {
        return text.length() <= max ? text : text.substring(0, max) + "…";
    }

    /** Whether a character could end a line, control a terminal or reorder the text around it. */
    static boolean needsEscape(int c) {
        return switch (Character.getType(c)) {
            case Character.CONTROL, Character.FORMAT, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR -> true;
            default -> false;
        };
    }

    /** The escape of Java and JSON. */
    static String escape(int c) {
        return "\\u" + Integer.toHexString(0x10000 | c).substring(1);
    }
}
