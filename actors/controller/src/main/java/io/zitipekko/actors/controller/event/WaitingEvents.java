package io.zitipekko.actors.controller.event;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the memory of the events that wait in one reader's queue. The queue itself limits their number, which is enough
 * for short events. Thread-safe.
 */
public final class WaitingEvents {
    private static final int SHARE_OF_HEAP = 32;
    /** A full queue of events with this weight takes 16 MiB. */
    private static final long SHORT = 1024;

    private final long limit;
    private final AtomicLong held = new AtomicLong();

    /** A limit of a 32nd of the largest heap. */
    public WaitingEvents() {
        this(Runtime.getRuntime().maxMemory() / SHARE_OF_HEAP);
    }

    WaitingEvents(long limit) {
        this.limit = limit;
    }

    /**
     * Takes the memory of an event.
     *
     * @return false if the limit is reached, so that the event must be dropped. Short events always find room, and so
     *     does a single event of any length
     */
    public boolean take(Event event) {
        long weight = event.weight();
        if (weight > SHORT && held.get() >= limit) {
            return false;
        }
        held.addAndGet(weight);
        return true;
    }

    /** The event waits no more. */
    public void give(Event event) {
        held.addAndGet(-event.weight());
    }
}
