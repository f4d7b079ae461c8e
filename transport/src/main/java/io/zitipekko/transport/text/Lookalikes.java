package io.zitipekko.transport.text;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds what word processors and web pages put in place of quotes, hyphens and spaces. Programs read those as letters. */
public final class Lookalikes {
    private static final String INVISIBLE = "[\\p{Z}\\p{Cf}&&[^ ]]";
    private static final String QUOTE = "[\\p{Pi}\\p{Pf}„‚´`＂＇]";
    private static final String DASH = "[\\p{Pd}−&&[^-]]";

    private static final Pattern UNSEEN = Pattern.compile(INVISIBLE);
    /** An apostrophe inside a word, and a dash between spaces, are ordinary text. */
    private static final Pattern ANY =
            Pattern.compile(String.join("|", INVISIBLE, "^" + QUOTE, QUOTE + "$", "(?<! )" + DASH, DASH + "(?! )"));

    private Lookalikes() {}

    /** The name of the first one. */
    public static Optional<String> in(String value) {
        return first(ANY, value);
    }

    /** The name of the first one that looks like a space, or like nothing. */
    public static Optional<String> invisibleIn(String value) {
        return first(UNSEEN, value);
    }

    private static Optional<String> first(Pattern wanted, String value) {
        return wanted.matcher(value)
                .results()
                .findFirst()
                .map(found -> name(found.group().codePointAt(0)));
    }

    public static String name(int character) {
        String name = Character.getName(character);
        return String.format(Locale.ROOT, "the character U+%04X", character)
                + (name == null ? "" : " (" + name.toLowerCase(Locale.ROOT) + ")");
    }
}
