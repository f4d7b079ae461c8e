package io.zitipekko.actors.router.forwarder;

import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** Tells a payload that has passed in one direction of a circuit from one that was lost before it came here. Thread-safe. */
final class SeenPayloads {
    /** An older payload counts as seen. */
    static final int WINDOW = 4096;

    private int next;

    /** A ring, by sequence. Null until the first loss, which most circuits never have. */
    private @Nullable BitSet missing;

    /** Returns whether it is new. Sequences wrap around. */
    synchronized boolean add(int sequence) {
        int ahead = sequence - next;
        if (ahead > 0 && missing == null) {
            missing = new BitSet(WINDOW);
        }
        boolean isNew = ahead >= 0 || (ahead >= -WINDOW && missing != null && missing.get(place(sequence)));
        if (missing != null && isNew) {
            for (int back = Math.min(ahead, WINDOW - 1); back > 0; back--) {
                missing.set(place(sequence - back));
            }
            missing.clear(place(sequence));
        }
        if (ahead >= 0) {
            next = sequence + 1;
        }
        return isNew;
    }

    private static int place(int sequence) {
        return Math.floorMod(sequence, WINDOW);
    }
}
