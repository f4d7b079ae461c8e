package io.zitipekko.command.logging;

import ch.qos.logback.classic.pattern.Abbreviator;
import ch.qos.logback.classic.pattern.TargetLengthBasedClassNameAbbreviator;
import io.zitipekko.transport.logging.LogField;
import io.zitipekko.transport.refusal.ShellCommands;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * A log entry as text for people. Only its first line starts at the margin, so no text of a user can pass for another
 * entry.
 */
final class TextFormat {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern(
                    "yyyy-MM-dd'T'HH:mm:ss.SSSXXX ", Locale.ROOT)
            .withZone(ZoneId.systemDefault());
    private static final Abbreviator LOGGER = new TargetLengthBasedClassNameAbbreviator(24);

    /** These repeat what the network says, and never advise a command. So a message gets one line, and no command. */
    private static final List<String> CLIENT_LIBRARIES =
            List.of("io.zitipekko.sdk.", "io.zitipekko.actors.tunneler.", "io.zitipekko.transport.");

    private static final Pattern BLANKS = Pattern.compile("\\s+");

    private TextFormat() {}

    static List<String> lines(LogEntry entry, boolean withTime) {
        boolean ofClient = CLIENT_LIBRARIES.stream().anyMatch(entry.logger()::startsWith);
        UnaryOperator<String> shown = ofClient ? ShellCommands::cut : UnaryOperator.identity();
        String message = ofClient ? BLANKS.matcher(entry.message()).replaceAll(" ") : entry.message();
        String text = entry.exception() == null ? message : message + "\n" + entry.stackTrace();
        String[] parts = text.stripTrailing().split("\r?\n", -1);
        String level = entry.level().toString();
        List<String> lines = new ArrayList<>();
        lines.add((withTime ? TIME.format(entry.time()) : "")
                + level
                + " ".repeat(6 - level.length())
                + escaped(LOGGER.abbreviate(entry.logger()) + " " + shown.apply(parts[0]) + fields(entry)));
        for (int i = 1; i < parts.length; i++) {
            lines.add("\t" + escaped(shown.apply(parts[i])));
        }
        return lines;
    }

    /** Each name that the message lacks, or the id where there is no name. */
    private static String fields(LogEntry entry) {
        StringBuilder text = new StringBuilder();
        for (LogField field : LogField.values()) {
            String key = entry.fields().containsKey(field.nameKey()) ? field.nameKey() : field.idKey();
            String value = entry.fields().get(key);
            if (value != null && !hasWord(entry.message(), value)) {
                text.append(' ').append(key).append('=').append(quoted(ShellCommands.cut(value)));
            }
        }
        return text.toString();
    }

    private static boolean hasWord(String message, String word) {
        for (int at = message.indexOf(word); at >= 0 && at < message.length(); at = message.indexOf(word, at + 1)) {
            int end = at + word.length();
            if ((at == 0 || !isInName(message.charAt(at - 1)))
                    && (end == message.length() || !isInName(message.charAt(end)))) {
                return true;
            }
        }
        return false;
    }

    private static boolean isInName(int c) {
        return Character.isLetterOrDigit(c) || "-_.@".indexOf(c) >= 0;
    }

    private static String quoted(String value) {
        return value.chars().allMatch(TextFormat::isInName)
                ? value
                : '"' + value.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    private static String escaped(String line) {
        StringBuilder text = new StringBuilder(line.length());
        for (int i = 0; i < line.length(); i++) {
            char c = line.charAt(i);
            if (c != '\t' && LogEntry.needsEscape(c)) {
                text.append(LogEntry.escape(c));
            } else {
                text.append(c);
            }
        }
        return text.toString();
    }
}
