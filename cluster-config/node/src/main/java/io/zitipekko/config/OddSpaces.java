package io.zitipekko.config;

import io.zitipekko.transport.text.Lookalikes;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds characters that look like a space, or like nothing, in the structure of a YAML file. Text that was copied from a
 * web page has them. YAML reads them as letters, so its own errors point elsewhere.
 */
final class OddSpaces {
    private static final String ODD = "[\\p{Z}\\p{Cf}&&[^ ]]";
    /** In the indentation, in a key, or right after its colon. {@link PlainYaml} looks at the values. */
    private static final Pattern IN_STRUCTURE = Pattern.compile("^[ -]*+[\\w.]*+ *+(?:: *+)?+(" + ODD + ")");

    private OddSpaces() {}

    /** A message about the first one. */
    static Optional<String> in(String text) {
        List<String> lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            Matcher odd = IN_STRUCTURE.matcher(lines.get(i));
            if (odd.find()) {
                return Optional.of("line " + (i + 1) + " has "
                        + Lookalikes.name(odd.group(1).codePointAt(0))
                        + ", which YAML does not read as a space: remove it, or type a plain space");
            }
        }
        return Optional.empty();
    }
}
