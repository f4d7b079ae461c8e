package io.zitipekko.transport.xgress.end;

import io.zitipekko.transport.memory.SharedMemory;

/** Counts the data in a {@link SendBuffer} towards the budget of the process, and says whether there is room for more. Not thread-safe. */
final class SendMemory {
    // A small amount of data is kept waiting, so that each acknowledgement releases some of it at once.
    private static final int WAITING_BYTES_HIGH = 128 << 10;
    private static final int WAITING_BYTES_LOW = 64 << 10;
    private static final int WAITING_COUNT_HIGH = 256;
    private static final int WAITING_COUNT_LOW = 128;

    private final SendBuffer outbound;
    private final CircuitMemory.Part longPayloads;
    private final SharedMemory budget;
    private long countedBytes;
    private long longBytes;

    SendMemory(SendBuffer outbound, CircuitMemory memory) {
        this.outbound = outbound;
        this.longPayloads = memory.part();
        this.budget = memory.shared();
    }

    /** Takes the memory of a long payload. Returns false if there is none. */
    boolean takeLong(int bytes) {
        boolean taken = longPayloads.take(bytes, true);
        longBytes += taken ? bytes : 0;
        return taken;
    }

    /** Call it after each change of the buffer. */
    void count() {
        // Long payloads have taken their memory already.
        long held = outbound.longBytes();
        budget.add(undelivered() - held - countedBytes);
        countedBytes = undelivered() - held;
        outbound.othersHold(budget.taken() - countedBytes);
        if (held != longBytes) {
            longPayloads.give(longBytes - held);
            longBytes = held;
        }
    }

    long undelivered() {
        return outbound.waitingBytes() + outbound.window().inFlightBytes();
    }

    boolean isFull() {
        return !isBelow(WAITING_BYTES_HIGH, WAITING_COUNT_HIGH);
    }

    boolean hasRoomAgain() {
        return isBelow(WAITING_BYTES_LOW, WAITING_COUNT_LOW);
    }

    /** Without its share as a limit, each slow reader would keep a whole window in this end's heap. */
    private boolean isBelow(int bytes, int payloads) {
        return outbound.waitingBytes() < bytes && outbound.waitingCount() < payloads && countedBytes < budget.share();
    }
}
