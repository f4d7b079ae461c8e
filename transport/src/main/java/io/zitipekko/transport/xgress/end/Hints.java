package io.zitipekko.transport.xgress.end;

import io.zitipekko.transport.xgress.CircuitControl;
import org.jspecify.annotations.Nullable;

/** Records which events the ports wait for and reports each event once. Not thread-safe. */
final class Hints {
    /** The events to report to the ports now. */
    record Update(
            boolean readable,
            boolean writable,
            boolean peerStopped,
            @Nullable CircuitControl control,
            @Nullable CircuitClosed closed) {}

    // The local side waits for data from the start.
    private boolean readableWanted = true;
    private boolean writableWanted;
    private boolean peerStopped;
    private boolean closedTold;
    private @Nullable CircuitControl control;

    void wantReadable() {
        readableWanted = true;
    }

    boolean wantsReadable() {
        return readableWanted;
    }

    void wantWritable() {
        writableWanted = true;
    }

    void peerStopped() {
        peerStopped = true;
    }

    void control(CircuitControl answer) {
        control = answer;
    }

    /**
     * Takes the events that are due.
     *
     * @param isReadable whether there is an element to poll
     * @param isWritable whether sending is possible, or will never be possible again
     * @param closed the reason why the circuit ended, once it may be reported
     */
    @Nullable
    Update take(boolean isReadable, boolean isWritable, @Nullable CircuitClosed closed) {
        boolean readable = readableWanted && isReadable;
        boolean writable = writableWanted && isWritable;
        CircuitClosed how = closedTold ? null : closed;
        if (!readable && !writable && !peerStopped && control == null && how == null) {
            return null;
        }
        Update news = new Update(readable, writable, peerStopped, control, how);
        readableWanted &= !readable;
        writableWanted &= !writable;
        peerStopped = false;
        control = null;
        closedTold |= how != null;
        return news;
    }
}
