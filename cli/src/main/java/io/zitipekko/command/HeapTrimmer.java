package io.zitipekko.command;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.slf4j.LoggerFactory;

/**
 * Returns unused heap to the system. The serial collector promotes the buffers that are in flight, and lets its old
 * generation grow up to the largest heap before it collects them. G1 keeps growing the heap of a {@code server} under bulk
 * traffic, and shrinks it only after marking. This class asks for a collection of the whole heap
 * when the heap has grown by half, and again at longer and longer intervals, in case the load has ended. Not thread-safe.
 */
final class HeapTrimmer {
    /** The launcher sets it together with the collector. */
    private static final String WANTED = "ziti.heap.trim";
    /** Its value for G1, which marks while the program runs. */
    private static final boolean CONCURRENT = "concurrent".equals(System.getProperty(WANTED));

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(250);
    private static final long MIN_GROWTH = 8 << 20;
    private static final Duration FIRST_REPEAT = Duration.ofSeconds(5);
    private static final Duration LAST_REPEAT = Duration.ofHours(1);

    /** The time between two collections, in pauses. So they take at most 2% of the time. */
    private static final int REST = 50;

    /** From here on, a full collection takes a third of a second or more. */
    private static final long LARGE = 192 << 20;

    private final LongSupplier heapSize;
    private final Runnable collection;
    private final LongSupplier nanoTime;
    private final long initialSize;
    private long trimmedSize;
    private long trimmedAt;
    private long pause;
    private long repeatAfter = FIRST_REPEAT.toNanos();

    HeapTrimmer(LongSupplier heapSize, Runnable collection, LongSupplier nanoTime) {
        this.heapSize = heapSize;
        this.collection = collection;
        this.nanoTime = nanoTime;
        this.initialSize = heapSize.getAsLong();
        this.trimmedSize = initialSize;
        this.trimmedAt = nanoTime.getAsLong();
    }

    static void startIfWanted() {
        if (CONCURRENT || Boolean.getBoolean(WANTED)) {
            HeapTrimmer trimmer = new HeapTrimmer(Runtime.getRuntime()::totalMemory, System::gc, System::nanoTime);
            Thread thread = new Thread(trimmer::run, "heap-trimmer");
            thread.setDaemon(true);
            thread.start();
        }
    }

    private void run() {
        while (!Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(CHECK_INTERVAL.toNanos());
            check();
        }
    }

    void check() {
        long since = nanoTime.getAsLong() - trimmedAt;
        long size = heapSize.getAsLong();
        if (since < pause * REST) {
            return;
        }
        if (size - trimmedSize >= Math.max(MIN_GROWTH, (trimmedSize - initialSize) / 2)) {
            repeatAfter = FIRST_REPEAT.toNanos();
            trim();
        } else if (size - initialSize >= MIN_GROWTH && since >= repeatAfter) {
            repeatAfter = Math.min(LAST_REPEAT.toNanos(), Math.max(repeatAfter, since) * 4);
            trim();
        }
    }

    private void trim() {
        long began = nanoTime.getAsLong();
        collection.run();
        trimmedAt = nanoTime.getAsLong();
        pause = trimmedAt - began;
        boolean wasSmall = trimmedSize < LARGE;
        trimmedSize = heapSize.getAsLong();
        if (!CONCURRENT && wasSmall && trimmedSize >= LARGE) {
            LoggerFactory.getLogger(HeapTrimmer.class)
                    .warn(
                            "this process has outgrown the serial garbage collector, which paused it for {} ms: set"
                                    + " ZITI_PEKKO_HEAP=2g or more for shorter pauses",
                            Duration.ofNanos(pause).toMillis());
        }
    }
}
