package io.zitipekko.transport.channel.group;

import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.frame.FrameBatch;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.memory.SharedMemory;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The outbound queues of a channel, one per lane. Each lane has a byte limit, and all channels together share a memory
 * limit. Many threads add messages and each underlay takes some, in the order of a {@link FairQueue}. A message counts
 * for the lane on which it was sent, even when it stands in another lane's queue.
 */
final class OutboundLanes {
    private static final Logger log = LoggerFactory.getLogger(OutboundLanes.class);
    private static final Lane[] DRAIN_ORDER = {Lane.HIGH, Lane.DEFAULT, Lane.LOW};
    private static final int LANES = Lane.values().length;

    /** A lane may always hold this many bytes, even when the shared memory is used up. */
    private static final long ALWAYS = 16 << 10;

    /** Shared memory counted for each message in addition to its bytes. */
    private static final int MESSAGE_COST = 256;

    /** The longest message for {@link #reserveAhead}. */
    private static final int SHORT = 4 << 10;

    private static final long READS_WITHIN_NANOS = 2_000_000_000;

    private final long highWater;
    private final SharedMemory memory;
    private final List<FairQueue> queues = new ArrayList<>(LANES);
    private final AtomicLong[] bytes = new AtomicLong[LANES];
    private final List<Queue<Runnable>> waiters = new ArrayList<>(LANES);
    /** Number of waiters, because counting the queue itself would walk through it. */
    private final AtomicInteger[] waiting = new AtomicInteger[LANES];

    /** When an underlay last took a message. */
    private volatile long drainedAt = System.nanoTime() - READS_WITHIN_NANOS;

    /** @param memory limit shared by these lanes and those of other channels */
    OutboundLanes(long highWater, SharedMemory memory) {
        this.highWater = highWater;
        this.memory = memory;
        for (int i = 0; i < LANES; i++) {
            queues.add(new FairQueue());
            bytes[i] = new AtomicLong();
            waiters.add(new ConcurrentLinkedQueue<>());
            waiting[i] = new AtomicInteger();
        }
    }

    /**
     * Reserves room for a message that cannot wait, such as an answer. Data that waits in turn fills the lane only to
     * its high-water mark, so there is as much room above it. A lane that is full to twice this mark belongs to a peer
     * that does not read. Such peers find less room when the shared memory is overdrawn. One that reads keeps its room, or a burst would
     * close a channel with all its connections, only because others hold the memory.
     */
    boolean reserve(Lane lane, long size) {
        boolean tight =
                memory.isOverdrawn() && !(memory.hasReserve() && System.nanoTime() - drainedAt < READS_WITHIN_NANOS);
        return reserve(lane, size, tight ? highWater() : 2 * highWater);
    }

    private boolean reserve(Lane lane, long size, long limit) {
        AtomicLong held = bytes[lane.ordinal()];
        if (held.get() >= limit) {
            return false;
        }
        held.addAndGet(counted(size));
        memory.add(size + MESSAGE_COST);
        return true;
    }

    /**
     * Counts a long message for at most half the lane. Otherwise one message could fill the lane, and the next sender
     * would take the peer for one that does not read.
     */
    private long counted(long size) {
        return Math.min(size, highWater / 2);
    }

    private long highWater() {
        return Math.min(highWater, Math.max(ALWAYS, memory.allowance()));
    }

    private long lowWater() {
        return highWater() / 2;
    }

    /**
     * Reserves room for a message that can wait, if the lane is below its high-water mark. A new sender does not
     * overtake waiting ones. While some wait, the lane stays near its low-water mark and they are served one by one.
     */
    boolean reserveInTurn(Lane lane, long size) {
        int i = lane.ordinal();
        return (bytes[i].get() <= lowWater() || waiters.get(i).isEmpty()) && reserve(lane, size, highWater());
    }

    /** Reserves room above the high-water mark for short data of an idle flow, which need not wait for bulk data. */
    boolean reserveAhead(Lane lane, Message message, long size) {
        return size <= SHORT && queue(lane).startsFlow(message) && reserve(lane, size, highWater() * 5 / 4);
    }

    long bytes(Lane lane) {
        return bytes[lane.ordinal()].get();
    }

    /** Queues a message for which {@link #reserve} returned true. */
    void put(Lane queue, Outgoing message) {
        queue(queue).add(message);
    }

    /** Whether a queue that this underlay serves holds a message. */
    boolean hasWork(UnderlaySet underlays, Underlay underlay) {
        for (Lane queue : DRAIN_ORDER) {
            if (!queue(queue).isEmpty() && underlays.carries(underlay, queue)) {
                return true;
            }
        }
        return false;
    }

    /** Wakes an underlay for each queue that holds a message. */
    void wakeWaiting(UnderlaySet underlays) {
        for (Lane queue : DRAIN_ORDER) {
            if (!queue(queue).isEmpty()) {
                underlays.wake(queue);
            }
        }
    }

    /**
     * Moves messages that this underlay carries into a batch, as many as fit into one write. Wakes another underlay
     * when more are left.
     *
     * @param added headers for the first message
     * @return whether there was a message
     */
    boolean drain(UnderlaySet underlays, Underlay underlay, FrameBatch batch, @Nullable Headers added) {
        boolean first = true;
        for (Lane lane : DRAIN_ORDER) {
            if (!underlays.carries(underlay, lane)) {
                continue;
            }
            while (batch.hasRoom()) {
                Outgoing next = queue(lane).poll();
                if (next == null) {
                    break;
                }
                batch.add(next.message(), next.sequence(), first ? added : null);
                first = false;
                taken(next);
            }
            if (!batch.hasRoom() && !queue(lane).isEmpty()) {
                underlays.wake(lane);
            }
        }
        if (!first) {
            drained();
        }
        return !first;
    }

    /** An underlay has taken messages, so the peer reads. */
    void drained() {
        if (memory.isOverdrawn()) {
            drainedAt = System.nanoTime();
        }
    }

    private FairQueue queue(Lane lane) {
        return queues.get(lane.ordinal());
    }

    /** Releases the message's room and tells its sender and waiting senders. */
    void taken(Outgoing message) {
        int lane = message.lane().ordinal();
        long left = bytes[lane].addAndGet(-counted(message.size()));
        memory.add(-message.size() - MESSAGE_COST);
        if (message.taken() != null) {
            run(message.taken());
        }
        if (!waiters.get(lane).isEmpty()) {
            long low = lowWater();
            if (left <= low) {
                release(lane, low);
            }
        }
    }

    void whenWritable(Lane lane, Runnable once) {
        int i = lane.ordinal();
        long low = lowWater();
        if (bytes[i].get() <= low) {
            run(once);
            return;
        }
        waiters.get(i).add(once);
        waiting[i].incrementAndGet();
        // The lane may have emptied between the check and the entry.
        if (bytes[i].get() <= low) {
            release(i, low);
        }
    }

    /** Runs all waiting callbacks, because the channel is closed. */
    void releaseAll() {
        for (int i = 0; i < LANES; i++) {
            release(i, Long.MAX_VALUE);
        }
    }

    /** Drops all queued messages, because no underlay will send them any more. */
    void discard() {
        for (Lane queue : Lane.values()) {
            for (Outgoing message = queue(queue).poll();
                    message != null;
                    message = queue(queue).poll()) {
                taken(message);
                message.message().content().release();
            }
        }
        releaseAll();
    }

    /**
     * Runs waiting callbacks, the longest waiting first, until the lane holds more than {@code until} bytes. The others
     * keep their place.
     */
    private void release(int lane, long until) {
        // Run only callbacks that wait now. A callback that registers again must not run again at once.
        for (int n = waiting[lane].get(); n > 0 && bytes[lane].get() <= until; n--) {
            Runnable waiter = waiters.get(lane).poll();
            if (waiter == null) {
                return;
            }
            waiting[lane].decrementAndGet();
            run(waiter);
        }
    }

    private static void run(Runnable callback) {
        try {
            callback.run();
        } catch (RuntimeException e) {
            log.error("a callback of an outbound lane failed", e);
        }
    }
}
