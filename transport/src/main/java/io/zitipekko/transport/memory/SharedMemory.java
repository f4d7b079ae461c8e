package io.zitipekko.transport.memory;

import java.util.concurrent.atomic.AtomicLong;

/**
 * A memory limit for many queues that hold messages for slow readers. Each queue may hold an eighth of the memory that
 * is still free (dynamic thresholds, after Choudhury and Hahne, "Dynamic Queue Length Thresholds for Shared-Memory
 * Packet Switches", 1998). So a few queues may grow up to their own limits, while very many stalled queues still leave
 * room for others. The total can exceed the limit only by the small amount that each queue may always hold.
 * Thread-safe.
 */
public final class SharedMemory {
    private static final int OF_FREE = 8;

    /** Share of the largest heap. The rest of the node needs memory, too. */
    private static final int OF_HEAP = 4;

    private static final long NO_LIMIT = Long.MAX_VALUE;

    /** Enough for a keystroke or a short reply. */
    public static final int MIN_SHARE = 4 << 10;
    /** Enough for a usable rate. */
    private static final int FAIR_SHARE = 64 << 10;

    private static final int OF_OVERDRAFT = 512;

    /** What a process needs without any connection. */
    private static final long BASE = 32 << 20;

    /**
     * The one budget for the connections of this process, and for their data in circuits, lanes, sockets and the queues of UDP flows.
     * Waiting data takes up to two thirds more heap than it counts, because it is often a part of a larger array. So when this budget is exhausted, it fills the heap.
     */
    public static final SharedMemory CONNECTIONS =
            of(Math.max(Runtime.getRuntime().maxMemory() - BASE, BASE / 2) / 5);

    private final long limit;
    private final AtomicLong taken = new AtomicLong();

    private SharedMemory(long limit) {
        this.limit = limit;
    }

    /** A limit of a quarter of the largest heap that this JVM may use. */
    public static SharedMemory ofHeap() {
        return of(Runtime.getRuntime().maxMemory() / OF_HEAP);
    }

    /** @param limit in bytes */
    public static SharedMemory of(long limit) {
        return new SharedMemory(limit);
    }

    /** No limit, for a few queues whose own limits suffice. Counts nothing. */
    public static SharedMemory unbounded() {
        return new SharedMemory(NO_LIMIT);
    }

    /** Bytes that a queue may hold at the moment, never negative. A queue may already hold more. */
    public long allowance() {
        return Math.max(0, (limit - taken.get()) / OF_FREE);
    }

    /**
     * Like {@link #allowance}, for what a queue needs to move at all. A few dozen stalled queues take all that is free, and never give it back.
     * So this share comes from the overdraft, and shrinks only when that runs out too.
     */
    public long share() {

        return Math.max(allowance(), Math.max(MIN_SHARE, Math.min(FAIR_SHARE, overdraft() / OF_OVERDRAFT)));
    }

    /** Bytes that nobody uses, never negative. */
    public long free() {
        return Math.max(0, limit - taken.get());
    }

    /** Whether the queues hold half more than the limit. Only messages that cannot wait bring them there. */
    public boolean isOverdrawn() {
        return limit != NO_LIMIT && taken.get() > limit + limit / 2;
    }

    /** Whether the overdraft is used up too, at two and a half times the limit. No connection may then open. */
    public boolean isFull() {
        return overdraft() <= 0;
    }

    private long overdraft() {
        return limit == NO_LIMIT ? NO_LIMIT : limit * 5 / 2 - taken.get();
    }

    /** Whether they hold three times the limit. Nothing large may then begin to wait. */
    public boolean isExhausted() {
        return taken.get() / 3 > limit;
    }

    /** Whether a quarter of the limit is left beyond exhaustion. It is for messages that cannot wait, and without which a channel would close. */
    public boolean hasReserve() {
        return taken.get() / 13 < limit / 4;
    }

    /** Reports that a queue holds this many more bytes; negative for fewer. */
    public void add(long bytes) {
        if (limit != NO_LIMIT) {
            taken.addAndGet(bytes);
        }
    }

    /** Bytes in use. */
    public long taken() {
        return taken.get();
    }
}
