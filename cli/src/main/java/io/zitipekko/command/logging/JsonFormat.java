package io.zitipekko.command.logging;

import ch.qos.logback.classic.Level;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.io.CharacterEscapes;
import com.fasterxml.jackson.core.io.SerializedString;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A log entry as one line of JSON, with OpenZiti's field names. */
final class JsonFormat {
    /** For the message and for the stack trace. The journal splits lines at 48 KiB, and a part is no JSON. */
    private static final int MAX_TEXT = 16_000;

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern(
                    "yyyy-MM-dd'T'HH:mm:ss.SSSXXX", Locale.ROOT)
            .withZone(ZoneOffset.UTC);
    private static final JsonFactory JSON =
            new JsonFactoryBuilder().characterEscapes(new Escapes()).build();

    private JsonFormat() {}

    static String line(LogEntry entry) {
        StringWriter line = new StringWriter();
        try (JsonGenerator json = JSON.createGenerator(line)) {
            json.writeStartObject();
            json.writeStringField("time", TIME.format(entry.time()));
            json.writeStringField("level", level(entry.level()));
            json.writeStringField("msg", LogEntry.cut(entry.message(), MAX_TEXT));
            for (Map.Entry<String, String> field : entry.fields().entrySet()) {
                json.writeStringField(field.getKey(), field.getValue());
            }
            json.writeStringField("func", entry.logger());
            if (entry.exception() != null) {
                String stack = entry.stackTrace().stripTrailing();
                json.writeStringField(
                        "error", LogEntry.cut(stack.lines().findFirst().orElse(""), MAX_TEXT / 4));
                json.writeStringField("stack", LogEntry.cut(stack, MAX_TEXT));
            }
            json.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException("a StringWriter cannot fail", e);
        }
        return line.toString();
    }

    /** {@code ziti ops log-format} fails on "warn". */
    private static String level(Level level) {
        return level.equals(Level.WARN) ? "warning" : level.toString().toLowerCase(Locale.ROOT);
    }

    /** JSON allows some characters raw that terminals and line readers act on. */
    private static final class Escapes extends CharacterEscapes {
        private static final long serialVersionUID = 1L;

        @Override
        public int[] getEscapeCodesForAscii() {
            int[] escapes = standardAsciiEscapesForJSON();
            escapes[0x7f] = ESCAPE_STANDARD;
            return escapes;
        }

        @Override
        public @Nullable SerializableString getEscapeSequence(int c) {
            return LogEntry.needsEscape(c) ? new SerializedString(LogEntry.escape(c)) : null;
        }
    }
}
