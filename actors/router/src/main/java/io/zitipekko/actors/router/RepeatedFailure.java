package io.zitipekko.actors.router;

/**
 * Decides which failures of something that is tried again and again are logged: the first one, then ever fewer, and each
 * one with another reason than the last logged one. A controller may be away for days and then refuse this router. Not
 * thread-safe.
 */
public final class RepeatedFailure {
    /** Reasons may contain changing parts. */
    private static final int MOST_CHANGES = 8;

    private String lastReason = "";
    private int changes;

    /** @param count number of failures in a row, with this one */
    public boolean isNews(int count, String reason) {
        if (Integer.bitCount(count) == 1) {
            changes = 0;
        } else if (reason.equals(lastReason) || changes == MOST_CHANGES) {
            return false;
        } else {
            changes++;
        }
        lastReason = reason;
        return true;
    }
}
