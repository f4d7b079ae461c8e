package io.zitipekko.transport.xgress.end;

import org.jspecify.annotations.Nullable;

/** Counts a connection's bytes on each way, and tells its router of those that the router has not seen. Not thread-safe. */
final class DirectTraffic {
    private static final long REPORT_BYTES = 4 << 20;

    private long directBytes;
    private long routedBytes;
    private long unreportedSent;
    private long unreportedReceived;
    private boolean reportWanted;
    private CircuitEnd.@Nullable Fabric lastRouter;

    long directBytes() {
        return directBytes;
    }

    long routedBytes() {
        return routedBytes;
    }

    /** @param sent negative for a payload that was not sent after all */
    void count(int sent, int received, boolean direct) {
        if (direct) {
            directBytes += sent + received;
            unreportedSent += sent;
            unreportedReceived += received;
        } else {
            routedBytes += sent + received;
        }
    }

    void reportSoon() {
        reportWanted = true;
    }

    /**
     * The report that is due, if any.
     *
     * @param present null while the end has no circuit
     * @param quiet whether no payload is being offered, so that the counts are final
     */
    @Nullable
    Runnable takeReport(CircuitEnd.@Nullable Fabric present, boolean quiet, boolean closed) {
        lastRouter = present != null ? present : lastRouter;
        // A router still counts for a circuit that has just ended. While the end may resume, the next one will.
        CircuitEnd.Fabric router = closed ? lastRouter : present;
        long sent = unreportedSent;
        long received = unreportedReceived;
        boolean due = reportWanted || closed || sent + received >= REPORT_BYTES;
        reportWanted &= !quiet;
        if (!quiet || !due || router == null || sent + received <= 0) {
            return null;
        }
        unreportedSent = 0;
        unreportedReceived = 0;
        return () -> router.carriedDirectly(sent, received);
    }
}
