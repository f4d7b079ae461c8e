package io.zitipekko.transport.eventloop;

import io.zitipekko.transport.memory.BufferPool;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Buffers for one read or write of a socket. An idle socket has none. They do not belong to threads, because the buffer of
 * a thread that ends is freed only by a full garbage collection.
 */
public final class DirectBuffers {
    /** The largest read or write. */
    public static final int SIZE = BufferPool.MAX_LENGTH;

    private static final int PAGE = 4096;
    private static final AtomicReferenceArray<ByteBuffer> FREE = new AtomicReferenceArray<>(256);

    private DirectBuffers() {}

    /** An empty buffer. Give it back before you return. */
    public static ByteBuffer take() {
        for (int i = 0; i < FREE.length(); i++) {
            ByteBuffer free = FREE.get(i);
            if (free != null && FREE.compareAndSet(i, free, null)) {
                return free.clear();
            }
        }
        // Copies between the kernel's pages and an address just after the start of a page are very slow on AMD's Zen 3.
        return ByteBuffer.allocateDirect(SIZE + PAGE).alignedSlice(PAGE).slice(0, SIZE);
    }

    public static void giveBack(ByteBuffer buffer) {
        int i = 0;
        while (i < FREE.length() && !(FREE.get(i) == null && FREE.compareAndSet(i, null, buffer))) {
            i++;
        }
    }
}
