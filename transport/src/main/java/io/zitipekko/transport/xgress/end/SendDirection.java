package io.zitipekko.transport.xgress.end;

/** The states of the direction in which an end sends. It never returns to an earlier one. */
enum SendDirection {
    OPEN,
    /** The FIN header is queued. */
    HALF_CLOSED,
    /** The local side has no more data, and the end of the data is yet to be queued. */
    ENDING,
    END_QUEUED,
    /** The peer has acknowledged everything, or takes nothing more. */
    ENDED;

    SendDirection atLeast(SendDirection other) {
        return hasReached(other) ? this : other;
    }

    boolean hasReached(SendDirection other) {
        return compareTo(other) >= 0;
    }
}
