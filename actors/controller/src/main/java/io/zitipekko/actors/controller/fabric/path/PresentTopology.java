package io.zitipekko.actors.controller.fabric.path;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The topology at the moment. After a change, the next caller builds it again. With ten thousands of links that takes tens
 * of milliseconds, and when a router is lost, thousands of circuits ask at once. So one thread builds, and all who have
 * waited for it take the result. Thread-safe.
 */
public final class PresentTopology {
    /**
     * Time for which new latencies wait, for each link. Over real distances some latency of ten thousands of links changes
     * all the time, and each topology must find its paths anew.
     */
    private static final long LATENCY_WAITS_NANOS = 100_000;

    /**
     * @param version the changes that it contains
     * @param latencies version of the latencies
     */
    private record Built(long version, long latencies, long atNanos, Topology topology) {}

    private final Supplier<Topology> build;
    private final IntSupplier links;
    private final LongSupplier nanoTime;
    private final AtomicLong version = new AtomicLong();
    private final AtomicLong latencies = new AtomicLong();
    private final ReentrantLock building = new ReentrantLock();
    private volatile Built built = new Built(-1, 0, 0, Topology.EMPTY);

    /**
     * @param build reads the tables of routers and links
     * @param links the number of links
     * @param nanoTime a clock like {@link System#nanoTime}
     */
    public PresentTopology(Supplier<Topology> build, IntSupplier links, LongSupplier nanoTime) {
        this.build = build;
        this.links = links;
        this.nanoTime = nanoTime;
    }

    /** Reports a change of routers, costs or links. Call it after the change. */
    public void changed() {
        version.incrementAndGet();
    }

    /** Reports a change of a latency alone. */
    public void latencyChanged() {
        latencies.incrementAndGet();
    }

    /** Contains all changes from before the call. In a large network its latencies may be some seconds old. */
    public Topology get() {
        long wanted = version.get();
        Built last = built;
        boolean complete = last.version() >= wanted;
        if (complete && !isOld(last)) {
            return last.topology();
        }
        if (!complete) {
            building.lock();
        } else if (!building.tryLock()) {
            return last.topology();
        }
        try {
            last = built;
            if (last.version() < wanted || isOld(last)) {
                last = rebuild();
                built = last;
            }
            return last.topology();
        } finally {
            building.unlock();
        }
    }

    private boolean isOld(Built last) {
        return last.latencies() != latencies.get()
                && nanoTime.getAsLong() - last.atNanos() >= links.getAsInt() * LATENCY_WAITS_NANOS;
    }

    private Built rebuild() {
        // Read the versions before the tables. After a change in between, the next caller builds again.
        long contained = version.get();
        long containedLatencies = latencies.get();
        return new Built(contained, containedLatencies, nanoTime.getAsLong(), build.get());
    }
}
