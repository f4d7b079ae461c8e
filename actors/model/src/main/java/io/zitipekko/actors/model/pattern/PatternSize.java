package io.zitipekko.actors.model.pattern;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Calculates the size of a pattern with its counted repetitions written out, without writing them out. The engine
 * limits each count, but not the product of nested counts. This class reads groups, classes, escapes and repetitions as
 * the engine does. The result does not matter for patterns that the engine refuses.
 */
final class PatternSize {
    /** Maximum number of characters, classes and operators with all repetitions written out. */
    static final int MAX_SIZE = 10_000;

    static final int MAX_NESTING = 200;

    private final String pattern;
    private final Deque<Group> groups = new ArrayDeque<>();
    private Group group = new Group();
    private int at;

    private PatternSize(String pattern) {
        this.pattern = pattern;
    }

    /** An open group. The size of its last part is kept apart, because a repetition applies only to that part. */
    private static final class Group {
        private long before;
        private long last;

        void add(long size) {
            before += last;
            last = size;
        }

        long size() {
            return before + last;
        }
    }

    /** @throws IllegalArgumentException if {@code pattern} is too large */
    static void check(String pattern) {
        new PatternSize(pattern).read();
    }

    private void read() {
        while (at < pattern.length()) {
            switch (pattern.charAt(at)) {
                case '\\' -> escape();
                case '[' -> characterClass();
                case '(' -> open();
                case ')' -> close();
                case '{' -> repetition();
                case '*', '+', '?' -> {
                    group.last++;
                    at++;
                }
                default -> single(at + 1);
            }
            requireSmall(group.size());
        }
        while (!groups.isEmpty()) {
            close();
        }
    }

    private static void requireSmall(long size) {
        if (size > MAX_SIZE) {
            throw new IllegalArgumentException("pattern expands to more than " + MAX_SIZE
                    + " elements: use smaller repetition counts, or '*' and '+'");
        }
    }

    private void single(int next) {
        group.add(1);
        at = next;
    }

    private void escape() {
        char kind = at + 1 < pattern.length() ? pattern.charAt(at + 1) : ' ';
        if (kind == 'Q') {
            int end = pattern.indexOf("\\E", at + 2);
            int stop = end < 0 ? pattern.length() : end;
            for (int i = at + 2; i < stop; i++) {
                group.add(1);
            }
            at = end < 0 ? stop : end + 2;
        } else if ((kind == 'p' || kind == 'P' || kind == 'x') && pattern.startsWith("{", at + 2)) {
            single(after("}", at + 3));
        } else {
            single(Math.min(at + 2, pattern.length()));
        }
    }

    private int after(String end, int from) {
        int found = pattern.indexOf(end, from);
        return found < 0 ? pattern.length() : found + end.length();
    }

    private void characterClass() {
        int next = at + 1;
        if (pattern.startsWith("^", next)) {
            next++;
        }
        for (boolean first = true; next < pattern.length(); first = false) {
            char c = pattern.charAt(next);
            if (c == ']' && !first) {
                break;
            } else if (c == '\\') {
                next += 2;
            } else if (pattern.startsWith("[:", next) && pattern.indexOf(":]", next + 2) >= 0) {
                next = after(":]", next + 2);
            } else {
                next++;
            }
        }
        single(Math.min(next + 1, pattern.length()));
    }

    private void open() {
        int next = at + 1;
        if (pattern.startsWith("?", next)) {
            next++;
            while (next < pattern.length() && "imsU-".indexOf(pattern.charAt(next)) >= 0) {
                next++;
            }
            if (pattern.startsWith(")", next)) {
                // Flags are not a part, so a repetition after them applies to the previous part.
                at = next + 1;
                return;
            }
        }
        if (groups.size() == MAX_NESTING) {
            throw new IllegalArgumentException("pattern has groups nested more than " + MAX_NESTING + " deep");
        }
        groups.push(group);
        group = new Group();
        at = next;
    }

    private void close() {
        at++;
        if (!groups.isEmpty()) {
            long size = group.size() + 2;
            group = groups.pop();
            group.add(size);
            requireSmall(group.size());
        }
    }

    private void repetition() {
        int end = pattern.indexOf('}', at);
        if (end < 0 || !isCount(pattern.substring(at + 1, end))) {
            single(at + 1);
            return;
        }
        long times = 1;
        for (String count : pattern.substring(at + 1, end).split(",", -1)) {
            times = Math.max(times, count.isEmpty() ? 1 : Long.parseLong(count));
        }
        group.last = times * (group.last + 1);
        at = end + 1;
    }

    /**
     * Whether {@code text} is a count such as {@code 3}, {@code 3,} or {@code 3,5}. The engine refuses longer numbers.
     */
    private static boolean isCount(String text) {
        int comma = text.indexOf(',');
        String least = comma < 0 ? text : text.substring(0, comma);
        String most = comma < 0 ? "" : text.substring(comma + 1);
        return !least.isEmpty() && isNumber(least) && isNumber(most);
    }

    private static boolean isNumber(String text) {
        return text.length() < 9 && text.chars().allMatch(c -> c >= '0' && c <= '9');
    }
}
