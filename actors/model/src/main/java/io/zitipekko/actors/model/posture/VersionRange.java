package io.zitipekko.actors.model.posture;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A range of semantic versions in a posture check (protocol/06 section 6.13). {@code ||} separates alternatives. An
 * alternative is a list of comparisons, which must all be true. A comparison is an operator and a version. The last
 * parts of the version may be {@code x}.
 */
public final class VersionRange {
    /**
     * Contains every version. Systems without a semantic version pass it, too, because SDKs cannot find a version with
     * three parts on some systems.
     */
    public static final String ANY = ">=0.0.0-0";

    private static final Pattern ALTERNATIVES = Pattern.compile("||", Pattern.LITERAL);
    private static final Pattern SPACE = Pattern.compile("\\s+");
    /** Ignores the space between an operator and its version. */
    private static final Pattern SPACE_AFTER_OPERATOR = Pattern.compile("([<>=!])\\s+");

    private static final Pattern COMPARISON = Pattern.compile("([<>]=?|==?|!=?)?(.+)");
    private static final Pattern ANY_PATCH =
            Pattern.compile("(" + SemanticVersion.NUMBER + ")\\.(" + SemanticVersion.NUMBER + ")\\.[xX]");
    private static final Pattern ANY_MINOR = Pattern.compile("(" + SemanticVersion.NUMBER + ")\\.[xX](?:\\.[xX])?");

    private final List<List<Comparison>> alternatives;

    private VersionRange(List<List<Comparison>> alternatives) {
        this.alternatives = alternatives;
    }

    /** Empty if {@code text} is not a range. */
    public static Optional<VersionRange> parse(String text) {
        if (text.isBlank() || text.length() > SemanticVersion.MAX_LENGTH) {
            return Optional.empty();
        }
        List<List<Comparison>> alternatives = new ArrayList<>();
        for (String alternative : ALTERNATIVES.split(text, -1)) {
            List<Comparison> comparisons = new ArrayList<>();
            for (String comparison : SPACE.split(
                    SPACE_AFTER_OPERATOR.matcher(alternative.strip()).replaceAll("$1"), -1)) {
                Optional<Comparison> parsed = comparison(comparison);
                if (parsed.isEmpty()) {
                    return Optional.empty();
                }
                comparisons.add(parsed.get());
            }
            alternatives.add(comparisons);
        }
        return Optional.of(new VersionRange(alternatives));
    }

    private static Optional<Comparison> comparison(String text) {
        Matcher parts = COMPARISON.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String operator = parts.group(1) == null ? "=" : parts.group(1);
        String version = parts.group(2);
        Matcher anyPatch = ANY_PATCH.matcher(version);
        if (anyPatch.matches()) {
            long major = Long.parseLong(anyPatch.group(1));
            long minor = Long.parseLong(anyPatch.group(2));
            return Optional.of(new Comparison(
                    operator, new SemanticVersion(major, minor, 0), new SemanticVersion(major, minor + 1, 0), false));
        }
        Matcher anyMinor = ANY_MINOR.matcher(version);
        if (anyMinor.matches()) {
            long major = Long.parseLong(anyMinor.group(1));
            return Optional.of(new Comparison(
                    operator, new SemanticVersion(major, 0, 0), new SemanticVersion(major + 1, 0, 0), false));
        }
        return SemanticVersion.parse(version).map(exact -> new Comparison(operator, exact, exact, true));
    }

    /** Whether {@code version} is a semantic version in this range. */
    public boolean contains(String version) {
        return SemanticVersion.parse(version).filter(this::contains).isPresent();
    }

    boolean contains(SemanticVersion version) {
        for (List<Comparison> comparisons : alternatives) {
            if (comparisons.stream().allMatch(comparison -> comparison.holds(version))) {
                return true;
            }
        }
        return false;
    }

    /**
     * @param from the first version that the text matches
     * @param to the end of the matching versions
     * @param toIncluded whether {@code to} itself matches
     */
    private record Comparison(String operator, SemanticVersion from, SemanticVersion to, boolean toIncluded) {
        boolean holds(SemanticVersion version) {
            boolean below = version.compareTo(from) < 0;
            int end = version.compareTo(to);
            boolean above = toIncluded ? end > 0 : end >= 0;
            return switch (operator) {
                case "<" -> below;
                case "<=" -> !above;
                case ">" -> above;
                case ">=" -> !below;
                case "!", "!=" -> below || above;
                default -> !below && !above;
            };
        }
    }
}
