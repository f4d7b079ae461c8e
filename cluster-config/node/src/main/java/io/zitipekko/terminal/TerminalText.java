package io.zitipekko.terminal;

import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Text of users and peers on a terminal: it cannot move the cursor, change colors or reorder its line. */
public final class TerminalText {
    /** Control and format characters, except the two joiners that Persian, Indic scripts and emoji need. */
    private static final Pattern ACTIVE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}\\p{Zp}&&[^\\u200C\\u200D]]");

    private static final Pattern GRAPHEME = Pattern.compile("\\X");
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Mn}\\p{Me}\\p{Cf}]+");

    /** East Asian wide and fullwidth characters (Unicode annex 11), flags, and what is shown as emoji. */
    private static final Pattern WIDE = Pattern.compile(
            "[\\u1100-\\u115F\\u2E80-\\u303E\\u3041-\\uA4CF\\uA960-\\uA97F"
                    + "\\uAC00-\\uD7A3\\uF900-\\uFAFF\\uFE0F-\\uFE19\\uFE30-\\uFE6F\\uFF01-\\uFF60\\uFFE0-\\uFFE6"
                    + "\\u231A\\u231B\\u23F0\\u23F3\\u2614\\u2615\\u26A1\\u26D4\\u2705\\u2728\\u274C\\u2753-\\u2757\\u2B50\\u2B55"
                    + "\\x{1F1E6}-\\x{1F64F}\\x{1F680}-\\x{1F6FF}\\x{1F7E0}-\\x{1F7F0}\\x{1F900}-\\x{1FAFF}\\x{20000}-\\x{3FFFD}]");

    private TerminalText() {}

    /** The text as one line. Characters that a terminal would act on are written as escapes, as in JSON. */
    public static String line(String text) {
        return escaped(text, "");
    }

    /** Like {@link #line}, but keeps line feeds and tabs. */
    public static String lines(String text) {
        return escaped(text, "\n\t");
    }

    private static String escaped(String text, String kept) {
        return ACTIVE.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(
                        kept.contains(found.group())
                                ? found.group()
                                : found.group()
                                        .chars()
                                        .mapToObj(TerminalText::escape)
                                        .collect(Collectors.joining())));
    }

    private static String escape(int character) {
        return switch (character) {
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            case '\t' -> "\\t";
            default -> "\\" + String.format(Locale.ROOT, "u%04x", character);
        };
    }

    /** The number of terminal columns that a {@link #line} takes. */
    public static int width(String line) {
        if (line.chars().allMatch(character -> character < 0x300)) {
            return line.length();
        }
        return GRAPHEME.matcher(line)
                .results()
                .map(MatchResult::group)
                .mapToInt(shown -> INVISIBLE.matcher(shown).matches()
                        ? 0
                        : WIDE.matcher(shown).find() ? 2 : 1)
                .sum();
    }
}
