package io.zitipekko.config;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds characters that look like a space, or like nothing, in the structure of a YAML file. Text that was copied from a
 * web page has them. YAML reads them as letters, so its own errors point elsewhere.
 */
final class OddSpaces {
    private static final String ODD = "[\\p{Z}\\p{Cf}&&[^ ]]";
    /** In the indentation, in a key, or right after its colon. Values and comments may have any character. */
    private static final Pattern IN_STRUCTURE = Pattern.compile("^[ -]*+[\\w.]*+ *+(?:: *+)?+(" + ODD + ")");

    private OddSpaces() {}

    /** A message about the first one. */
    static Optional<String> in(String text) {
        List<String> lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            Matcher odd = IN_STRUCTURE.matcher(lines.get(i));
            if (odd.find()) {
                return Optional.of(
                        "line " + (i + 1) + " has " + name(odd.group(1).codePointAt(0))
                                + ", which YAML does not read as a space: remove it, or type a plain space");
            }
        }
        return Optional.empty();
    }

    static String name(int character) {
        String name = Character.getName(character);
        return String.format(Locale.ROOT, "the character U+%04X", character)
                + (name == null ? "" : " (" + name.toLowerCase(Locale.ROOT) + ")");
    }
}
