package io.zitipekko.actors.model.pattern;

import java.time.Duration;

/**
 * A text that can be read only for a limited time. An engine reads it character by character, so a read can stop a
 * match that takes too long.
 */
public final class TimedText implements CharSequence {
    private static final int READS_PER_CHECK = 1024;

    private final String text;
    private final Duration time;
    private final long end;
    private int reads;

    public TimedText(String text, Duration time) {
        this.text = text;
        this.time = time;
        this.end = System.nanoTime() + time.toNanos();
    }

    @Override
    public char charAt(int index) {
        if (++reads % READS_PER_CHECK == 0 && System.nanoTime() - end >= 0) {
            throw new TooSlowException("pattern took more than " + time.toMillis() + " ms to match a string of "
                    + text.length() + " characters");
        }
        return text.charAt(index);
    }

    @Override
    public int length() {
        return text.length();
    }

    @Override
    public CharSequence subSequence(int start, int end) {
        return text.subSequence(start, end);
    }

    @Override
    public String toString() {
        return text;
    }
}
