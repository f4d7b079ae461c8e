package io.zitipekko.actors.controller.raft;

import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the next Raft entry waits for more proposals. Callers that have just got their answers often propose
 * again at once, and an entry costs every member far more than a proposal. So a window opens for them, and closes when
 * all are back or its time is up. Other callers, such as SDKs that log in, do not come back; after repeated misses, more
 * and more windows are skipped. Not thread-safe.
 */
final class BatchWindow {
    /** So at most 64 windows in a row are skipped. */
    private static final int MAX_MISSES = 6;

    /**
     * @param target the number of queued proposals that closes it
     * @param missing how many of them were missing when it opened
     */
    private record Open(int target, int missing) {}

    private @Nullable Open open;
    private int number;
    /** Windows in a row in which most of the missing callers did not come back. */
    private int misses;

    private int skips;

    /**
     * Call this after an entry was applied.
     *
     * @param callers the number of proposals to wait for
     * @return the number of the window, for {@link #expire}; empty if the next entry does not wait
     */
    OptionalInt open(int callers, int queued) {
        if (callers <= 1 || queued >= callers) {
            return OptionalInt.empty();
        }
        if (skips > 0) {
            skips--;
            return OptionalInt.empty();
        }
        open = new Open(callers, callers - queued);
        return OptionalInt.of(++number);
    }

    boolean isOpen() {
        return open != null;
    }

    /** Closes the window if all callers are back. Returns whether the next entry may be written now. */
    boolean tryClose(int queued) {
        if (open != null && queued >= open.target()) {
            open = null;
            misses = 0;
        }
        return open == null;
    }

    /** Closes a window whose time is up. Returns false if it has closed already. */
    boolean expire(int window, int queued) {
        if (open == null || window != number) {
            return false;
        }
        boolean missed = 2 * (open.target() - queued) > open.missing();
        misses = missed ? Math.min(misses + 1, MAX_MISSES) : 0;
        skips = misses > 1 ? 1 << misses : 0;
        open = null;
        return true;
    }
}
