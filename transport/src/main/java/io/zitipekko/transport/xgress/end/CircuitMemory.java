package io.zitipekko.transport.xgress.end;

import io.zitipekko.transport.memory.SharedMemory;

/**
 * Distributes a node's {@link SharedMemory} among circuits. A circuit that stores nothing may store one payload, until the memory is exhausted. If
 * that is longer than {@value #LONG} bytes, all of it must fit into the free memory; its sender tries again. This class is
 * thread-safe; its parts are not.
 */
public final class CircuitMemory {
    private static final int LONG = 1 << 20;

    private final SharedMemory shared;

    private CircuitMemory(SharedMemory shared) {
        this.shared = shared;
    }

    public static CircuitMemory of(SharedMemory shared) {
        return new CircuitMemory(shared);
    }

    /** No shared limit, for tests and benchmarks. */
    public static CircuitMemory unbounded() {
        return new CircuitMemory(SharedMemory.unbounded());
    }

    /** The share of one more circuit. */
    public Part part() {
        return new Part();
    }

    /** The memory limit that circuits share with all other queues of this node. */
    public SharedMemory shared() {
        return shared;
    }

    /** The share of one circuit. Give back all that was taken, or call {@link #end}. Not thread-safe. */
    public final class Part {
        private long held;
        private boolean over;

        private Part() {}

        /**
         * Takes memory if it is available.
         *
         * @param needed whether no other data of this circuit waits for its reader. The circuit could not continue
         *     without this payload, so it gets more than its share
         */
        public boolean take(long size, boolean needed) {
            if (over) {
                return true;
            }
            if (needed ? !hasRoomForOne(size) : held + size > shared.allowance()) {
                return false;
            }
            held += size;
            shared.add(size);
            return true;
        }

        private boolean hasRoomForOne(long size) {
            return size > LONG ? size <= shared.free() : size <= SharedMemory.MIN_SHARE || !shared.isExhausted();
        }

        /** Whether a payload of this size may wait for a reader that takes nothing now. */
        boolean mayWait(long size) {
            return size <= Math.max(SharedMemory.MIN_SHARE, shared.allowance());
        }

        /** Returns memory that was taken. */
        public void give(long size) {
            if (!over) {
                held -= size;
                shared.add(-size);
            }
        }

        /** Returns all memory and stops counting. Idempotent. */
        public void end() {
            shared.add(-held);
            held = 0;
            over = true;
        }
    }
}
