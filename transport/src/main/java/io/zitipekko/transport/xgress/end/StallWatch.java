package io.zitipekko.transport.xgress.end;

import org.jspecify.annotations.Nullable;

/** Notices that a direct path does not answer one connection's payloads, and pauses its use. Not thread-safe. */
final class StallWatch {
    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1000 * MILLI;
    private static final long MIN_TIMEOUT = 300 * MILLI;
    private static final long TIMEOUT_WITH_QUEUES = 700 * MILLI;
    private static final long MAX_PAUSE = 300 * SECOND;
    private static final long FORGIVEN_AFTER = 60 * SECOND;

    private sealed interface State {
        long deadline();

        /** No answer is awaited. */
        record Quiet(long deadline) implements State {}

        /** The first half of the patience. */
        record Expecting(long deadline) implements State {}

        /** The second half. */
        record Suspecting(long deadline, long since) implements State {}
    }

    private static final State QUIET = new State.Quiet(SendBuffer.NEVER);

    private final SendBuffer outbound;
    private State state = QUIET;
    private long pause;
    private long pausedUntil = Long.MIN_VALUE;

    StallWatch(SendBuffer outbound) {
        this.outbound = outbound;
    }

    long deadline() {
        return state.deadline();
    }

    long pausedUntil() {
        return pausedUntil;
    }

    void endPause() {
        pausedUntil = Long.MIN_VALUE;
    }

    void expectAnswer(DirectEnd.Way way, long now) {
        if (state instanceof State.Quiet) {
            state = new State.Expecting(now + patience(way) / 2);
        }
    }

    void expectNothing() {
        state = QUIET;
    }

    /**
     * After a pause of this process, such as a GC, the answer may wait unread in the socket. So the second half of the
     * patience begins only when this end has noticed that the first is over. If it notices late, it did not listen
     * during the first half either, and makes up for that.
     *
     * @return whether the path has stalled, and a pause begins
     */
    boolean hasStalled(DirectEnd.@Nullable Way way, long now) {
        State before = state;
        if (now < before.deadline()) {
            return false;
        }
        state = QUIET;
        if (way == null || outbound.isEmpty()) {
            return false;
        }
        long half = patience(way) / 2;
        long heardAt = now - way.quietNanos();
        if (now < heardAt + half) {
            // The path works, and this connection only waits for its turn.
            state = new State.Expecting(heardAt + half);
            return false;
        }
        if (!(before instanceof State.Suspecting suspecting) || heardAt >= suspecting.since()) {
            state = new State.Suspecting(now + half + Math.min(half, now - before.deadline()), now);
            return false;
        }
        // A path that stalls again and again costs more than it gains, so each pause is longer.
        pause = pause == 0 || now - pausedUntil > FORGIVEN_AFTER ? SECOND : Math.min(MAX_PAUSE, 2 * pause);
        pausedUntil = now + pause;
        return true;
    }

    private long patience(DirectEnd.Way way) {
        long withQueues = Math.min(TIMEOUT_WITH_QUEUES, 3 * outbound.rtt().smoothed());
        return Math.max(MIN_TIMEOUT + 2 * way.roundTripNanos(), withQueues);
    }
}
