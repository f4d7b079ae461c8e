package io.zitipekko.transport.memory;

import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The arrays behind long {@link Body bodies}. A new array for each payload would cost more than its encryption, because it
 * misses the cache and brings the next collection closer.
 *
 * <p>A free array holds no plain text, and a body shows only what its owner has written. The pool refers to it weakly, so the garbage collector empties the pool of an idle process.
 * An array that nobody releases is collected like any other. Thread-safe.
 */
public final class BufferPool {
    /** Shorter bodies get an array of their own, so that they do not hold a large one while they wait. */
    public static final int MIN_LENGTH = 16 << 10;

    /** Holds the TLS records of the longest payload of our own ends. */
    public static final int MAX_LENGTH = 288 << 10;

    /** Room before and behind a body, for a cipher that works in place. */
    static final int MARGIN = 48;

    private static final int MAX_FREE_BYTES_PER_SIZE = 8 << 20;

    /** Each fits a usual payload with its overhead. */
    private static final List<Size> SIZES = IntStream.of(36 << 10, 68 << 10, 132 << 10, MAX_LENGTH)
            .mapToObj(Size::new)
            .toList();

    private static final AtomicInteger IN_USE = new AtomicInteger();

    private BufferPool() {}

    /** The buffers that were taken, and neither released nor given to the garbage collector. */
    public static int inUse() {
        return IN_USE.get();
    }

    /** Null for a length that is not pooled. */
    static @Nullable Size sizeFor(int length) {
        if (length >= MIN_LENGTH) {
            for (Size size : SIZES) {
                if (length <= size.length) {
                    return size;
                }
            }
        }
        return null;
    }

    /** The free buffers of one length. The last one to come back goes out first, because it is still in the cache. */
    static final class Size {
        private final int length;
        private final ArrayDeque<WeakReference<Buffer>> free = new ArrayDeque<>();

        private Size(int length) {
            this.length = length;
        }

        Buffer take() {
            Buffer used = poll();
            Buffer buffer = used == null ? new Buffer(this) : used;
            buffer.holders.set(1);
            IN_USE.incrementAndGet();
            return buffer;
        }

        private synchronized @Nullable Buffer poll() {
            Buffer buffer = null;
            while (buffer == null && !free.isEmpty()) {
                buffer = free.removeLast().get();
            }
            return buffer;
        }

        private synchronized void add(Buffer buffer) {
            if (free.size() >= MAX_FREE_BYTES_PER_SIZE / length) {
                free.removeFirst();
            }
            free.addLast(buffer.weakly);
        }
    }

    /** An array, with the number of bodies that refer to it. */
    static final class Buffer {
        /** So many holders that the last one never leaves. */
        private static final int FOREVER = Integer.MAX_VALUE / 2;

        final Size size;
        final byte[] array;
        private final WeakReference<Buffer> weakly = new WeakReference<>(this);
        private final AtomicInteger holders = new AtomicInteger();

        /** The array has no plain text from here on. Only the sole holder moves it. */
        int plainUntil;

        private Buffer(Size size) {
            this.size = size;
            this.array = new byte[size.length + 2 * MARGIN];
        }

        boolean hasOneHolder() {
            return holders.get() == 1;
        }

        void hold() {
            holders.incrementAndGet();
        }

        /** The array never comes back. */
        void leavePool() {
            if (holders.getAndSet(FOREVER) < FOREVER / 2) {
                IN_USE.decrementAndGet();
            }
        }

        void release() {
            if (holders.decrementAndGet() == 0) {
                Arrays.fill(array, 0, plainUntil, (byte) 0);
                plainUntil = 0;
                IN_USE.decrementAndGet();
                size.add(this);
            }
        }
    }
}
