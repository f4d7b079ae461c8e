package io.zitipekko.transport.logging;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * A log line with {@link LogField}s, which become SLF4J key-value pairs:
 *
 * <pre>{@code LogLine.info(LOG).identity(id).service(serviceId).log("dial refused: {}", reason);}</pre>
 *
 * <p>Ids are enough in a node, which looks up the names when it writes the line. Null and empty values are left out. If
 * the level is off, nothing is allocated or converted to text. Not thread-safe.
 */
public final class LogLine {
    private static final LogLine OFF = new LogLine(null);

    /** An application with the SDK may still use SLF4J 1.7. It gets the lines without their fields. */
    private static final boolean HAS_KEY_VALUE_PAIRS =
            Arrays.stream(Logger.class.getMethods()).anyMatch(m -> m.getName().equals("atLevel"));

    private record Target(Logger log, Level level, BiConsumer<String, @Nullable Object[]> withoutFields) {}

    private final @Nullable Target target;
    private final Map<String, String> fields = new LinkedHashMap<>();

    private LogLine(@Nullable Target target) {
        this.target = target;
    }

    public static LogLine debug(Logger log) {
        return log.isDebugEnabled() ? new LogLine(new Target(log, Level.DEBUG, log::debug)) : OFF;
    }

    public static LogLine info(Logger log) {
        return log.isInfoEnabled() ? new LogLine(new Target(log, Level.INFO, log::info)) : OFF;
    }

    public static LogLine warn(Logger log) {
        return log.isWarnEnabled() ? new LogLine(new Target(log, Level.WARN, log::warn)) : OFF;
    }

    public LogLine circuit(@Nullable Object id) {
        return with(LogField.CIRCUIT.idKey(), id);
    }

    public LogLine identity(@Nullable Object id) {
        return with(LogField.IDENTITY.idKey(), id);
    }

    public LogLine identityName(@Nullable String name) {
        return with(LogField.IDENTITY.nameKey(), name);
    }

    public LogLine service(@Nullable Object id) {
        return with(LogField.SERVICE.idKey(), id);
    }

    public LogLine serviceName(@Nullable String name) {
        return with(LogField.SERVICE.nameKey(), name);
    }

    public LogLine router(@Nullable Object id) {
        return with(LogField.ROUTER.idKey(), id);
    }

    public LogLine routerName(@Nullable String name) {
        return with(LogField.ROUTER.nameKey(), name);
    }

    public LogLine link(@Nullable Object id) {
        return with(LogField.LINK.idKey(), id);
    }

    public LogLine about(LogSubject subject) {
        if (target != null) {
            subject.addFieldsTo(this);
        }
        return this;
    }

    private LogLine with(String key, @Nullable Object value) {
        if (target != null && value != null && !value.toString().isEmpty()) {
            fields.put(key, value.toString());
        }
        return this;
    }

    /** Writes the line. As in SLF4J, an exception may follow the arguments. */
    public void log(String format, @Nullable Object... arguments) {
        if (target == null) {
            return;
        }
        if (!HAS_KEY_VALUE_PAIRS) {
            target.withoutFields().accept(format, arguments);
            return;
        }
        LoggingEventBuilder event = target.log().atLevel(target.level());
        for (Map.Entry<String, String> field : fields.entrySet()) {
            event = event.addKeyValue(field.getKey(), field.getValue());
        }
        event.log(format, arguments);
    }
}
