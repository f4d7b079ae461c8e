package io.zitipekko.command;

import io.zitipekko.terminal.TerminalText;
import java.util.regex.Pattern;

/**
 * A cell of a CSV file (RFC 4180) that a spreadsheet shows as it is. Quotes do not stop a spreadsheet from running a formula, or from reading
 * {@code 007} as 7, so such a cell gets a leading apostrophe. A program gets the value back by dropping one leading apostrophe.
 */
final class CsvCell {
    private static final Pattern FORMULA =
            Pattern.compile("(?isU)\\s*(?:[=+\\-@'\\uFF1D\\uFF0B\\uFF0D\\uFF20].*|true|false|#n/a|#[a-z/0]+[!?])\\s*");

    /** Whole numbers that look the same after a spreadsheet has read them. */
    private static final Pattern COUNT = Pattern.compile("0|[1-9][0-9]{0,10}");

    /** The letters that numbers, dates and times may have. */
    private static final Pattern OF_NUMBERS = Pattern.compile(
            "(?i)(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]{0,6}|(?<=[0-9. ])(?:[ap]m?|[et])");

    private static final Pattern SEPARATING = Pattern.compile("[\",;\\n\\t]|^ | $");

    private CsvCell() {}

    static String of(String value) {
        String text = TerminalText.lines(value);
        String cell = FORMULA.matcher(text).matches() || looksNumeric(text) ? "'" + text : text;
        // Excel takes a file that starts with a bare ID for another format.
        return SEPARATING.matcher(cell).find() || cell.equals("ID") ? '"' + cell.replace("\"", "\"\"") + '"' : cell;
    }

    private static boolean looksNumeric(String text) {
        return text.codePoints().anyMatch(Character::isDigit)
                && !COUNT.matcher(text).matches()
                && OF_NUMBERS.matcher(text).replaceAll("").codePoints().noneMatch(Character::isLetter);
    }
}
