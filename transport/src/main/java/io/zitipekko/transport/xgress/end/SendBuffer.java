package io.zitipekko.transport.xgress.end;

import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.memory.Body;
import io.zitipekko.transport.xgress.XgressOptions;
import java.util.ArrayDeque;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * The payloads that one end still has to deliver: waiting, in flight or lost. Decides which payload to send next and
 * when to send one again, but sends nothing itself. Times are monotonic nanoseconds. Not thread-safe.
 *
 * <p>A payload counts as lost in two cases: another payload that was sent clearly later was acknowledged, or the
 * retransmission time has passed since the last acknowledgement. This time doubles with each time-out until an
 * acknowledgement arrives. A time-out gives up one payload, and up to {@value #TIMEOUT_BURST} once such copies are
 * acknowledged promptly. This protects a slow path, or one that has just come back, from a flood.
 *
 * <p>Both rules are guesses. A link consists of several TCP connections, which lose nothing, but one may be behind the
 * others. If every payload that was taken for lost turns out to have arrived twice, the window returns to its former
 * size, and the same amount of overtaking is tolerated for a while ({@link Reordering}; in the manner of <a
 * href="https://datatracker.ietf.org/doc/html/rfc8985">RFC 8985</a>).
 */
final class SendBuffer {
    /** Limit on payloads that one time-out sends again. */
    static final int TIMEOUT_BURST = 32;

    private static final int FIRST_TIMEOUT_BURST = 1;

    static final long NEVER = Long.MAX_VALUE;

    /** Longer payloads than this count for the node's memory. Shorter ones are bounded by the window. */
    private static final int LONG = 1 << 20;

    private static final long CROWD = 1 << 20;

    /** A payload from its admission to its acknowledgement. Each message gets a share of the body, because a peer may acknowledge one that has not left yet. */
    static final class Entry {
        final int flags;
        final Headers headers;
        final Body body;
        // Assigned when the payload is first sent.
        private int sequence;
        private long firstSentAt;
        private long sentAt;
        private int sends;
        private State state = State.WAITING;
        private @Nullable Entry earlier;
        private @Nullable Entry later;

        private Entry(int flags, Headers headers, Body body) {
            this.flags = flags;
            this.headers = headers;
            this.body = body;
        }

        int sequence() {
            return sequence;
        }

        boolean isRetransmission() {
            return sends > 1;
        }
    }

    private enum State {
        WAITING,
        IN_FLIGHT,
        LOST,
        ACKNOWLEDGED
    }

    private final SendWindow window;
    private final RttEstimator rtt;
    private final Reordering reordering = new Reordering();
    private final ArrayDeque<Entry> waiting = new ArrayDeque<>();
    private final ArrayDeque<Entry> lost = new ArrayDeque<>();
    // Payloads that were sent and not acknowledged, including lost ones. The index is the sequence modulo the length,
    // which is a power of two.
    private @Nullable Entry[] ring = new Entry[16];
    // Payloads in flight, ordered by the time of their last send: ends of an intrusive list.
    private @Nullable Entry oldest;
    private @Nullable Entry newest;
    // All sequences below this one are acknowledged.
    private int firstUnacknowledged;
    private final int firstSequence;
    private int nextSequence;
    private long waitingBytes;
    private long longBytes;
    private long retransmissions;
    private int backoff;
    private boolean crowded;
    // Number of payloads that the next time-out sends again. It starts low, because they may only be late, and doubles
    // when they prove lost. It resets when a payload that was sent once is acknowledged.
    private int timeoutBurst = FIRST_TIMEOUT_BURST;
    // Latest send time among the acknowledged payloads.
    private long latestAcknowledgedSend = Long.MIN_VALUE;
    // Time between the first send and the acknowledgement of the last payload that was sent twice; 0 once it has been
    // used.
    private long lateAcknowledgement;
    // Losses below {@code shrinkFrom} do not shrink the window again. Losses of the last shrink start at
    // {@code suspectsFrom}.
    private int shrinkFrom;
    private int suspectsFrom;
    // Payloads taken for lost since the last shrink, without those that have arrived after all.
    private int suspects;
    // The window is not eased again for sequences below this one.
    private int easeFrom;
    // Time of the last acknowledgement or time-out.
    private long timerStart = Long.MIN_VALUE;

    SendBuffer(XgressOptions options, int firstSequence) {
        this.window = new SendWindow(options);
        this.rtt = new RttEstimator(options);
        this.firstUnacknowledged = firstSequence;
        this.firstSequence = firstSequence;
        this.nextSequence = firstSequence;
        this.shrinkFrom = firstSequence;
        this.suspectsFrom = firstSequence;
        this.easeFrom = firstSequence;
    }

    /** Queues a payload at the end. The caller must have checked {@link #isExhausted}. */
    void add(int flags, Headers headers, Body body) {
        waiting.addLast(new Entry(flags, headers, body));
        waitingBytes += body.size();
        longBytes += counted(body);
    }

    /** Queues a payload before all others. Allowed only before the first send. */
    void addFirst(int flags, Headers headers, Body body) {
        waiting.addFirst(new Entry(flags, headers, body));
        waitingBytes += body.size();
    }

    /** Takes the next sequence for a payload that is not stored here. */
    int takeSequence() {
        return nextSequence++;
    }

    /** Whether the fabric has taken any payload. */
    boolean hasSent() {
        return nextSequence != firstSequence;
    }

    /** Whether the signed 32-bit sequences run out, so that the circuit has to end (protocol/04 section 2.7). */
    boolean isExhausted() {
        return nextSequence > Integer.MAX_VALUE - 16 - waiting.size();
    }

    /**
     * The next payload to send, or null when none may be sent. Lost payloads come first. The returned payload counts as
     * sent.
     */
    @Nullable
    Entry next(long now) {
        Entry entry;
        while ((entry = lost.peekFirst()) != null && entry.state != State.LOST) {
            lost.removeFirst();
        }
        if (entry != null) {
            lost.removeFirst();
        } else {
            entry = waiting.peekFirst();
            if (entry == null || !window.admits(entry.body.size())) {
                return null;
            }
            waiting.removeFirst();
            waitingBytes -= entry.body.size();
            window.sent(entry.body.size());
            entry.sequence = nextSequence++;
            put(entry);
        }
        entry.state = State.IN_FLIGHT;
        entry.sends++;
        entry.sentAt = now;
        if (entry.sends == 1) {
            entry.firstSentAt = now;
        } else {
            retransmissions++;
        }
        append(entry);
        return entry;
    }

    /** The fabric refused the payload that the last {@link #next} returned. */
    void giveBack(Entry entry) {
        if (entry.state != State.IN_FLIGHT) {
            return;
        }
        unlink(entry);
        entry.sends--;
        if (entry.sends == 0) {
            entry.state = State.WAITING;
            ring[entry.sequence & (ring.length - 1)] = null;
            nextSequence--;
            window.unsent(entry.body.size());
            waiting.addFirst(entry);
            waitingBytes += entry.body.size();
        } else {
            entry.state = State.LOST;
            lost.addFirst(entry);
            retransmissions--;
        }
    }

    /** Processes one acknowledged sequence. Returns false when no such payload is in flight. */
    boolean acknowledge(int sequence, long now) {
        if (sequence < firstSequence || sequence >= nextSequence) {
            return false;
        }
        Entry entry = ring[sequence & (ring.length - 1)];
        if (sequence < firstUnacknowledged || entry == null || entry.sequence != sequence) {
            // Both copies have arrived, so neither was lost. The first one took the time measured before.
            reordering.wasNoLoss();
            acquit(sequence);
            if (lateAcknowledgement > 0) {
                rtt.sample(lateAcknowledgement, now);
                lateAcknowledgement = 0;
            }
            return false;
        }
        ring[sequence & (ring.length - 1)] = null;
        longBytes -= counted(entry.body);
        if (entry.state == State.IN_FLIGHT) {
            unlink(entry);
        } else if (entry.sends == 1) {
            acquit(sequence);
        }
        if (entry.sends == 1) {
            // Measures from the first send. A second send that the fabric refused does not count.
            rtt.sample(now - entry.firstSentAt, now);
            reordering.overtaken(latestAcknowledgedSend, entry.firstSentAt, now);
            timeoutBurst = FIRST_TIMEOUT_BURST;
        } else {
            acknowledgedAnyCopy(entry, now);
        }
        // The first of several copies may be the one that has arrived, if the path only paused.
        latestAcknowledgedSend = Math.max(latestAcknowledgedSend, entry.firstSentAt);
        entry.state = State.ACKNOWLEDGED;
        entry.body.release();
        boolean queueLong = rtt.isQueueLong() || (crowded && rtt.isQueueLongForLan());
        window.acknowledged(entry.body.size(), rtt.isQueueing(), queueLong);
        if (queueLong && entry.sequence >= easeFrom) {
            easeFrom = nextSequence;
            window.ease();
        }
        backoff = 0;
        timerStart = now;
        while (firstUnacknowledged != nextSequence && ring[firstUnacknowledged & (ring.length - 1)] == null) {
            firstUnacknowledged++;
        }
        return true;
    }

    /** It is not known which copy has arrived. */
    private void acknowledgedAnyCopy(Entry entry, long now) {
        if (entry.sends == 2) {
            lateAcknowledgement = now - entry.firstSentAt;
            reordering.perhapsOvertaken(latestAcknowledgedSend, entry.firstSentAt);
        }
        if (entry.state != State.IN_FLIGHT) {
            return; // its last copy may have taken a former path
        }
        // The round trip took at least as long as the last copy was under way.
        long atLeast = now - entry.sentAt;
        boolean prompt = atLeast < rtt.timeout(0);
        if (atLeast > rtt.smoothed()) {
            rtt.sample(atLeast, now);
        }
        if (prompt && backoff > 0) {
            timeoutBurst = Math.min(TIMEOUT_BURST, timeoutBurst * 2);
        }
    }

    /**
     * Marks payloads as lost that later ones have overtaken by far. Call it after processing all sequences of an
     * acknowledgement.
     */
    void detectOvertaken() {
        long tolerated = reordering.tolerated(rtt);
        Entry entry = oldest;
        while (entry != null && entry.sentAt + tolerated < latestAcknowledgedSend) {
            lose(entry);
            entry = oldest;
        }
    }

    /** Marks payloads as lost that have waited too long for their acknowledgement. */
    void detectTimeouts(long now) {
        long timeout = rtt.timeout(backoff);
        int given = 0;
        Entry entry = oldest;
        while (entry != null && now - waitsSince(entry) >= timeout && given < timeoutBurst) {
            lose(entry);
            given++;
            entry = oldest;
        }
        if (given > 0) {
            rtt.forgetLeast();
            backoff++;
            timerStart = now;
        }
    }

    /** The next time to call {@link #detectTimeouts}; {@link #NEVER} when no payload is in flight. */
    long nextTimeout() {
        return oldest == null ? NEVER : waitsSince(oldest) + rtt.timeout(backoff);
    }

    /** While earlier payloads are acknowledged, this one only waits in a queue behind them (RFC 6298 section 5.3). */
    private long waitsSince(Entry entry) {
        return entry.sentAt < latestAcknowledgedSend ? entry.sentAt : Math.max(entry.sentAt, timerStart);
    }

    /** The payloads take another path from now on. Those in flight are sent again, which says nothing about its capacity. */
    void restart() {
        for (Entry entry = oldest; entry != null; entry = oldest) {
            unlink(entry);
            entry.state = State.LOST;
        }
        lost.clear();
        for (int sequence = firstUnacknowledged; sequence != nextSequence; sequence++) {
            Entry entry = ring[sequence & (ring.length - 1)];
            if (entry != null) {
                // The time since its first send is no round trip.
                entry.sends = Math.max(3, entry.sends);
                lost.addLast(entry);
            }
        }
        backoff = 0;
        timeoutBurst = FIRST_TIMEOUT_BURST;
        rtt.forgetLeast();
    }

    private void lose(Entry entry) {
        unlink(entry);
        entry.state = State.LOST;
        lost.addLast(entry);
        if (entry.sequence >= shrinkFrom) {
            suspectsFrom = shrinkFrom;
            shrinkFrom = nextSequence;
            suspects = 0;
            reordering.suspect();
            window.shrink();
        }
        if (entry.sequence >= suspectsFrom) {
            suspects++;
        }
    }

    /** A payload that was taken for lost has arrived. If this is true for all of them, the window grows back. */
    private void acquit(int sequence) {
        if (sequence >= suspectsFrom && suspects > 0) {
            suspects--;
            if (suspects == 0) {
                window.undoShrink();
            }
        }
    }

    /**
     * Other circuits of this process hold this many bytes. In a LAN, a full window for each only waits in a queue, where it outlives a
     * young collection. Promoting it took a quarter of the sender's CPU time.
     */
    void othersHold(long bytes) {
        crowded = bytes > CROWD;
    }

    void remoteStored(long stored) {
        if (stored < window.remoteStored()) {
            backoff = 0; // the peer's reader goes on, so a refused payload has room now
        }
        window.remoteStored(stored);
    }

    /** Bytes that were admitted and never sent. */
    long waitingBytes() {
        return waitingBytes;
    }

    /** The bytes for which a payload counts: none, unless it is long. */
    static long counted(Body body) {
        return body.size() > LONG ? body.size() : 0;
    }

    /** Bytes of all long payloads that are not acknowledged. */
    long longBytes() {
        return longBytes;
    }

    int waitingCount() {
        return waiting.size();
    }

    /** Whether all payloads were acknowledged. */
    boolean isEmpty() {
        return waiting.isEmpty() && window.isEmpty();
    }

    /** Drops all payloads, because the peer wants no more or the circuit has ended. */
    void clear() {
        waiting.forEach(entry -> entry.body.release());
        for (Entry entry : ring) {
            if (entry != null) {
                entry.state = State.ACKNOWLEDGED;
                entry.body.release();
            }
        }
        waiting.clear();
        lost.clear();
        ring = new Entry[16];
        oldest = null;
        newest = null;
        waitingBytes = 0;
        longBytes = 0;
        firstUnacknowledged = nextSequence;
        window.clear();
    }

    /** Size of the next payload that was never sent; empty if none waits. */
    OptionalInt nextSize() {
        Entry next = waiting.peekFirst();
        return next == null ? OptionalInt.empty() : OptionalInt.of(next.body.size());
    }

    /** Number of payloads that were sent again. */
    long retransmissions() {
        return retransmissions;
    }

    SendWindow window() {
        return window;
    }

    RttEstimator rtt() {
        return rtt;
    }

    private void put(Entry entry) {
        while (entry.sequence - firstUnacknowledged >= ring.length) {
            @Nullable Entry[] larger = new Entry[ring.length * 2];
            for (Entry e : ring) {
                if (e != null) {
                    larger[e.sequence & (larger.length - 1)] = e;
                }
            }
            ring = larger;
        }
        ring[entry.sequence & (ring.length - 1)] = entry;
    }

    private void append(Entry entry) {
        entry.earlier = newest;
        entry.later = null;
        if (newest == null) {
            oldest = entry;
        } else {
            newest.later = entry;
        }
        newest = entry;
    }

    private void unlink(Entry entry) {
        if (entry.earlier == null) {
            oldest = entry.later;
        } else {
            entry.earlier.later = entry.later;
        }
        if (entry.later == null) {
            newest = entry.earlier;
        } else {
            entry.later.earlier = entry.earlier;
        }
        entry.earlier = null;
        entry.later = null;
    }
}
