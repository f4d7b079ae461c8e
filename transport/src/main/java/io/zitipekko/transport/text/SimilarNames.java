package io.zitipekko.transport.text;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * Finds names that the user may have meant. At most a third of their characters differ, or they begin with the wanted
 * name, or they are its first label, as {@code shop} is of {@code shop.ziti}.
 */
public final class SimilarNames {
    private static final int MAX_COUNT = 3;
    /** Longest name that is compared, because the work grows with the square of the length. */
    private static final int MAX_LENGTH = 200;

    private record Candidate(String name, int distance) {}

    private SimilarNames() {}

    public static List<String> of(String wanted, Collection<String> known) {
        String text = wanted.toLowerCase(Locale.ROOT);
        if (text.length() > MAX_LENGTH) {
            return List.of();
        }
        return known.stream()
                .filter(name -> name.length() <= MAX_LENGTH)
                .distinct()
                .map(name -> new Candidate(name, distance(text, name.toLowerCase(Locale.ROOT))))
                .filter(candidate -> candidate.distance() <= Math.max(1, text.length() / 3)
                        || candidate.name().toLowerCase(Locale.ROOT).startsWith(text)
                        || text.startsWith(candidate.name().toLowerCase(Locale.ROOT) + "."))
                .sorted(Comparator.comparingInt(Candidate::distance).thenComparing(Candidate::name))
                .limit(MAX_COUNT)
                .map(Candidate::name)
                .toList();
    }

    /** The end of a message about an unknown name, such as {@code . Did you mean 'db'?}; empty if there is no name. */
    public static String question(List<String> meant) {
        return meant.isEmpty() ? "" : ". Did you mean '" + String.join("' or '", meant) + "'?";
    }

    /**
     * The smallest number of changes that turn one text into the other. A change inserts, removes or replaces a
     * character, or swaps two neighbors.
     */
    public static int distance(String a, String b) {
        int[][] d = new int[a.length() + 1][b.length() + 1];
        for (int i = 0; i <= a.length(); i++) {
            for (int j = 0; j <= b.length(); j++) {
                if (i == 0 || j == 0) {
                    d[i][j] = i + j;
                    continue;
                }
                int replaced = d[i - 1][j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                d[i][j] = Math.min(replaced, Math.min(d[i - 1][j], d[i][j - 1]) + 1);
                if (i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1)) {
                    d[i][j] = Math.min(d[i][j], d[i - 2][j - 2] + 1);
                }
            }
        }
        return d[a.length()][b.length()];
    }
}
