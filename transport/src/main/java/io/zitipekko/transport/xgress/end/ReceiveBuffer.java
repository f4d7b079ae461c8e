package io.zitipekko.transport.xgress.end;

import io.zitipekko.transport.xgress.Payload;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Restores the order of payloads and refuses those without room (protocol/04 section 3.3). Counts the stored bytes:
 * payloads that wait for a gap to close, and payloads in order that the local side has not taken yet ({@link #taken}).
 * Not thread-safe.
 */
final class ReceiveBuffer {
    /** Limit on payloads stored in order, and on those stored out of order. Empty payloads need memory, too. */
    static final int MAX_STORED = 16_384;

    /** The result of an arrived payload. */
    enum Outcome {
        /** The payload is next in order. {@link #nextInOrder} returns it and perhaps more. Acknowledge it. */
        IN_ORDER,
        /** The payload is stored until the gap before it closes. Acknowledge it. */
        AHEAD,
        /** The payload has arrived before. Acknowledge it again. */
        DUPLICATE,
        /**
         * There is no room, or the payload is absurdly far ahead. Do not acknowledge it, so that the sender repeats it.
         */
        REFUSED
    }

    /** Memory of a stored payload in addition to its body. */
    private static final int PAYLOAD_COST = 256;

    private final long limit;
    private final CircuitMemory.Part memory;
    private final TreeMap<Integer, Payload> ahead = new TreeMap<>();
    private @Nullable Payload arrived;
    private int expected;
    private int highest;
    private long storedBytes;
    private long aheadBytes;
    private int storedCount;

    ReceiveBuffer(int limitBytes, int firstSequence, CircuitMemory.Part memory) {
        this.limit = limitBytes;
        this.memory = memory;
        this.expected = firstSequence;
        this.highest = firstSequence - 1;
    }

    Outcome accept(Payload payload) {
        return accept(payload, true);
    }

    /**
     * Takes the payload's body over.
     *
     * @param wanted whether the reader waits for data, and so takes the next payload at once
     */
    Outcome accept(Payload payload, boolean wanted) {
        Outcome outcome = store(payload, wanted);
        if (outcome == Outcome.DUPLICATE || outcome == Outcome.REFUSED) {
            payload.content().release();
        }
        return outcome;
    }

    private Outcome store(Payload payload, boolean wanted) {
        int sequence = payload.sequence();
        if (sequence < 0) {
            return Outcome.REFUSED;
        }
        if (sequence < expected || ahead.containsKey(sequence)) {
            return Outcome.DUPLICATE;
        }
        int size = payload.content().size();
        if (sequence == expected ? hasNoRoomInOrder(sequence) : hasNoRoomAhead(sequence, size)) {
            return Outcome.REFUSED;
        }
        boolean nothingWaits = sequence == expected && storedBytes == aheadBytes;
        if (!memory.take(size + PAYLOAD_COST, nothingWaits && (wanted || memory.mayWait(size)))) {
            return Outcome.REFUSED;
        }
        storedBytes += size;
        storedCount++;
        highest = Math.max(highest, sequence);
        Payload kept = nothingWaits ? payload : payload.compact();
        if (sequence == expected) {
            arrived = kept;
            return Outcome.IN_ORDER;
        }
        ahead.put(sequence, kept);
        aheadBytes += size;
        return Outcome.AHEAD;
    }

    // Only data that the local side has not taken can cause a refusal here. Payloads behind the expected one must not
    // count, because they could never leave if it were refused.
    private boolean hasNoRoomInOrder(int sequence) {
        long waiting = sequence > highest ? storedBytes : storedBytes - aheadBytes;
        return waiting > limit || storedCount - ahead.size() >= MAX_STORED;
    }

    // Payloads that close a gap are accepted beyond the limit, up to twice the limit.
    private boolean hasNoRoomAhead(int sequence, int size) {
        return (sequence > highest ? storedBytes > limit : storedBytes + size > 2 * limit)
                || ahead.size() >= MAX_STORED
                || sequence - expected > 4 * MAX_STORED;
    }

    /** The next payload in order, or null. It counts as stored until {@link #taken}. */
    @Nullable
    Payload nextInOrder() {
        Payload next = arrived;
        if (next != null) {
            arrived = null;
        } else if (!ahead.isEmpty() && ahead.firstKey() == expected) {
            next = ahead.pollFirstEntry().getValue();
            aheadBytes -= next.content().size();
        } else {
            return null;
        }
        expected++;
        return next;
    }

    /** The local side has taken a payload, or it was dropped. */
    void taken(int size) {
        storedBytes -= size;
        storedCount--;
        memory.give(size + PAYLOAD_COST);
    }

    /** The circuit has ended, so no gap closes any more. Payloads in order count until they are {@link #taken}. */
    void end() {
        for (Payload payload : ahead.values()) {
            taken(payload.content().size());
            payload.content().release();
        }
        ahead.clear();
        aheadBytes = 0;
    }

    /** Whether the sequence numbers are used up, so that the circuit has to end. */
    boolean isExhausted() {
        return expected > Integer.MAX_VALUE - 16;
    }

    long storedBytes() {
        return storedBytes;
    }

    int storedCount() {
        return storedCount;
    }

    /** The next sequence in order. */
    int expected() {
        return expected;
    }

    /** The highest sequence that has arrived. */
    int highest() {
        return highest;
    }

    boolean hasGap() {
        return !ahead.isEmpty();
    }
}
