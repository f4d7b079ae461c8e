package io.zitipekko.actors.model.pattern;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.time.Duration;

/**
 * A regular expression from a caller. It means the same as in OpenZiti: both engines take linear time and have neither
 * look-around nor back-references. The size is checked before the expression is compiled, because a short text such as
 * {@code (a{1000}){1000}} can become huge.
 */
public final class LinearPattern {
    /** In characters. */
    public static final int MAX_LENGTH = 4096;
    /** Maximum time for one text. */
    static final Duration MATCH_TIME = Duration.ofSeconds(1);

    private final Pattern compiled;

    private LinearPattern(Pattern compiled) {
        this.compiled = compiled;
    }

    /**
     * @throws IllegalArgumentException if {@code text} is not a valid expression or is too large; the message has the
     *     reason
     */
    public static LinearPattern compile(String text) {
        if (text.length() > MAX_LENGTH) {
            throw new IllegalArgumentException(
                    "a pattern of " + text.length() + " characters (expected: up to " + MAX_LENGTH + ")");
        }
        PatternSize.check(text);
        try {
            return new LinearPattern(Pattern.compile(text));
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException(e.getDescription() + ": '" + e.getPattern() + "'", e);
        }
    }

    /**
     * Whether the whole {@code text} matches.
     *
     * @throws TooSlowException if the match takes too long
     */
    public boolean matches(String text) {
        return compiled.matcher(new TimedText(text, MATCH_TIME)).matches();
    }

    /**
     * Whether any part of {@code text} matches.
     *
     * @throws TooSlowException if the match takes too long
     */
    public boolean isFoundIn(String text) {
        return compiled.matcher(new TimedText(text, MATCH_TIME)).find();
    }

    @Override
    public String toString() {
        return compiled.pattern();
    }
}
