package io.zitipekko.transport.verified;

import java.util.BitSet;

/** The numbers of one dialer's dials that a host has taken (RFC 4303 section 3.4.3). Thread-safe. */
final class ReplayWindow {
    /** Dials may overtake each other by this many. An older one costs a handshake. */
    static final int SIZE = 4096;

    private final BitSet taken = new BitSet();
    private long highest;

    /** False if the number was taken before, or is too old to tell. */
    synchronized boolean take(long number) {
        if (!isInside(number)) {
            return false;
        }
        for (long ahead = Math.min(number - highest, SIZE); ahead > 0; ahead--) {
            taken.clear(slot(number - ahead + 1));
        }
        highest = Math.max(highest, number);
        boolean fresh = !taken.get(slot(number));
        taken.set(slot(number));
        return fresh;
    }

    /** The dial was refused, and the controller may repeat it. */
    synchronized void release(long number) {
        if (isInside(number)) {
            taken.clear(slot(number));
        }
    }

    private boolean isInside(long number) {
        return number > Math.max(0, highest - SIZE);
    }

    private static int slot(long number) {
        return (int) (number % SIZE);
    }
}
