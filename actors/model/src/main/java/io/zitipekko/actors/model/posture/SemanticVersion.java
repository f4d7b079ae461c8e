package io.zitipekko.actors.model.posture;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A version by the rules of semver.org, e.g. {@code 5.15.0-91-generic}, which comes before {@code 5.15.0}. Ignores the
 * text after a plus sign.
 *
 * @param preRelease the parts after the hyphen; empty for a release
 */
record SemanticVersion(long major, long minor, long patch, List<String> preRelease)
        implements Comparable<SemanticVersion> {
    static final int MAX_LENGTH = 255;
    static final String NUMBER = "(?:0|[1-9][0-9]{0,17})";
    static final String WORDS = "[0-9A-Za-z-]++(?:\\.[0-9A-Za-z-]++)*+";

    private static final Pattern VERSION = Pattern.compile(
            "(" + NUMBER + ")\\.(" + NUMBER + ")\\.(" + NUMBER + ")(?:-(" + WORDS + "))?(?:\\+" + WORDS + ")?");
    private static final Pattern DOT = Pattern.compile("\\.");
    private static final Pattern DIGITS = Pattern.compile("[0-9]++");
    private static final Pattern LEADING_ZERO = Pattern.compile("0[0-9]++");

    SemanticVersion(long major, long minor, long patch) {
        this(major, minor, patch, List.of());
    }

    /** Empty if {@code text} is not exactly a version. */
    static Optional<SemanticVersion> parse(String text) {
        if (text.length() > MAX_LENGTH) {
            return Optional.empty();
        }
        Matcher parts = VERSION.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        List<String> preRelease = parts.group(4) == null ? List.of() : List.of(DOT.split(parts.group(4)));
        if (preRelease.stream().anyMatch(part -> LEADING_ZERO.matcher(part).matches())) {
            return Optional.empty();
        }
        return Optional.of(new SemanticVersion(
                Long.parseLong(parts.group(1)),
                Long.parseLong(parts.group(2)),
                Long.parseLong(parts.group(3)),
                preRelease));
    }

    @Override
    public int compareTo(SemanticVersion other) {
        int numbers = Long.compare(major, other.major);
        numbers = numbers == 0 ? Long.compare(minor, other.minor) : numbers;
        numbers = numbers == 0 ? Long.compare(patch, other.patch) : numbers;
        if (numbers != 0) {
            return numbers;
        }
        if (preRelease.isEmpty() || other.preRelease.isEmpty()) {
            return Boolean.compare(preRelease.isEmpty(), other.preRelease.isEmpty());
        }
        for (int i = 0; i < Math.min(preRelease.size(), other.preRelease.size()); i++) {
            int part = compareParts(preRelease.get(i), other.preRelease.get(i));
            if (part != 0) {
                return part;
            }
        }
        return Integer.compare(preRelease.size(), other.preRelease.size());
    }

    /** Numbers come before words. The longer of two numbers is greater, because none begins with a zero. */
    private static int compareParts(String left, String right) {
        boolean leftIsNumber = DIGITS.matcher(left).matches();
        boolean rightIsNumber = DIGITS.matcher(right).matches();
        if (leftIsNumber && rightIsNumber && left.length() != right.length()) {
            return Integer.compare(left.length(), right.length());
        }
        return leftIsNumber == rightIsNumber ? left.compareTo(right) : Boolean.compare(rightIsNumber, leftIsNumber);
    }
}
