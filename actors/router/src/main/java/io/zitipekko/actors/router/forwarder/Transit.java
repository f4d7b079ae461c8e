package io.zitipekko.actors.router.forwarder;

import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.xgress.XgressAddress;
import io.zitipekko.transport.xgress.XgressContentType;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Forwards the messages of a link, or of another source with many circuits. Holds payloads while their destination has no
 * room (see {@link Forwarder}), as long as some of them move on within each 200 ms.
 *
 * <p><b>A source with one destination</b> is not read meanwhile. Nothing is lost, and its senders wait.
 *
 * <p><b>A source that also sends elsewhere</b> is always read, because a slow destination must not stop the traffic to the
 * others. The source then has room for {@value #SHARED_BYTES} held bytes, and further payloads for the full destination
 * are dropped. Their senders slow down.
 *
 * <p>Thread-safe. Takes a lock only for payloads to full destinations.
 */
public final class Transit {
    /** Limit on consecutive immediate attempts after reports of room. */
    private static final int MAX_TRIES = 16;

    private static final Duration TRY_AGAIN = Duration.ofMillis(1);
    static final Duration MAX_HOLD = Duration.ofMillis(200);
    static final int MAX_HELD_BYTES = 2 << 20;
    private static final int SHARED_BYTES = 256 << 10;
    /** For so many periods of {@link #MAX_HOLD} with a full destination, a source counts as one with others. */
    private static final int REMEMBERED = 300;
    /** Memory counted for each held message in addition to its body. */
    private static final int MESSAGE_OVERHEAD = 256;

    /** What has happened in the current period of {@link #MAX_HOLD}. */
    private enum Period {
        /** There is no backlog, and no period runs. */
        CLEAR,
        /** There is a backlog, and no message went elsewhere. */
        BACKLOGGED,
        /** There is a backlog, and a message went to a destination without one. */
        BYPASSED
    }

    /**
     * How the source is read.
     *
     * <pre>
     *   SOLE --a payload is held--> PAUSED --none is held--> SOLE
     *   SOLE, PAUSED --a message goes elsewhere--> SHARED --none has for REMEMBERED periods--> SOLE
     * </pre>
     */
    private enum Reading {
        /** It has one destination, and is read. */
        SOLE,
        /** It has one destination, which is full, and is not read. */
        PAUSED,
        /** It has several destinations, and is always read. */
        SHARED
    }

    /** Who moves a backlog next. */
    private enum Flush {
        /** No report of room is expected. */
        IDLE,
        /** The destination will report room. */
        AWAITING_ROOM,
        /** A thread forwards the held payloads. */
        RUNNING,
        /** Room was reported meanwhile, so that thread tries again. */
        RUN_AGAIN
    }

    private final Forwarder forwarder;
    private final Scheduler scheduler;
    private final ForwarderCounters counters;
    private final Runnable pauseReading;
    private final Runnable resumeReading;
    /** The destinations that are full, or were full a moment ago. */
    private final ConcurrentHashMap<Destination, Backlog> backlogs = new ConcurrentHashMap<>();

    // All fields, and those of the backlogs, are written under this object's lock.
    private volatile Period period = Period.CLEAR;
    private Reading reading = Reading.SOLE;
    private int sharedPeriods;
    private int heldBytes;

    Transit(
            Forwarder forwarder,
            Scheduler scheduler,
            ForwarderCounters counters,
            Runnable pauseReading,
            Runnable resumeReading) {
        this.forwarder = forwarder;
        this.scheduler = scheduler;
        this.counters = counters;
        this.pauseReading = pauseReading;
        this.resumeReading = resumeReading;
    }

    /** Forwards a message from {@code source}. */
    public void forward(XgressAddress source, Message message) {
        boolean payload = message.contentType() == XgressContentType.PAYLOAD;
        if (period != Period.CLEAR && isHeldBehindOthers(source, message, payload)) {
            return;
        }
        if (forwarder.forward(source, message) != ForwardOutcome.NO_ROOM) {
            return;
        }
        if (payload) {
            hold(source, message);
        } else {
            counters.dropped.increment();
        }
    }

    /** Drops the held messages. */
    public void close() {
        boolean resume;
        synchronized (this) {
            backlogs.values().forEach(this::drop);
            resume = mayResume();
        }
        if (resume) {
            resumeReading.run();
        }
    }

    /** Keeps the order: a payload queues up behind held ones for the same destination. */
    private boolean isHeldBehindOthers(XgressAddress source, Message message, boolean payload) {
        Destination next = forwarder.next(source, message);
        Backlog backlog = next == null ? null : backlogs.get(next);
        if (backlog == null) {
            if (next != null && period != Period.BYPASSED) {
                share();
            }
            return false;
        }
        if (payload) {
            synchronized (this) {
                if (!backlog.held.isEmpty()) {
                    add(backlog, source, message);
                    return true;
                }
            }
        }
        return false;
    }

    private void share() {
        boolean resume;
        synchronized (this) {
            // The period may have ended since the caller looked.
            if (period == Period.BACKLOGGED) {
                period = Period.BYPASSED;
            }
            resume = reading == Reading.PAUSED;
            reading = Reading.SHARED;
            sharedPeriods = REMEMBERED;
        }
        if (resume) {
            resumeReading.run();
        }
    }

    private void hold(XgressAddress source, Message message) {
        Destination next = forwarder.next(source, message);
        if (next == null) {
            counters.dropped.increment();
            return;
        }
        Backlog backlog;
        boolean ask;
        boolean first;
        synchronized (this) {
            backlog = backlogs.computeIfAbsent(next, _ -> new Backlog());
            first = period == Period.CLEAR;
            if (first) {
                period = Period.BACKLOGGED;
            }
            boolean began = backlog.held.isEmpty();
            // The present period is not a whole one for a backlog that begins within it.
            backlog.moved |= began && !first;
            // A source that is not read asks again after each loss. With several turns its payloads move on all the
            // time, so that no more are lost.
            ask = reading == Reading.SHARED ? backlog.flush == Flush.IDLE : began;
            if (backlog.flush == Flush.IDLE) {
                backlog.flush = Flush.AWAITING_ROOM;
            }
            add(backlog, source, message);
        }
        if (first) {
            scheduler.schedule(MAX_HOLD, this::endPeriod);
        }
        if (ask) {
            next.whenWritable(() -> flush(backlog));
        }
    }

    /**
     * Queues the message, or drops it beyond the limit. The first one may be of any length. Stops reading a source with
     * one destination.
     */
    private void add(Backlog backlog, XgressAddress source, Message message) {
        if (reading == Reading.SOLE) {
            reading = Reading.PAUSED;
            // Pause within the lock, so that no other thread can resume first.
            pauseReading.run();
        }
        int size = size(message);
        if (!backlog.held.isEmpty() && heldBytes + size > (reading == Reading.SHARED ? SHARED_BYTES : MAX_HELD_BYTES)) {
            counters.dropped.increment();
            return;
        }
        // A short payload must not keep the whole block in memory with which it was read.
        backlog.held.add(new Held(source, backlog.held.isEmpty() ? message : message.compact()));
        heldBytes += size;
        counters.held.increment();
    }

    private static int size(Message message) {
        return message.content().size() + MESSAGE_OVERHEAD;
    }

    /**
     * Forwards held messages while there is room. A destination may report room and then have none, even from within
     * this method. So repeated reports are handled in a loop, not by recursion, and after some attempts only after a
     * pause. Several threads may call this at the same time; one of them does the work.
     */
    private void flush(Backlog backlog) {
        synchronized (this) {
            boolean running = backlog.flush == Flush.RUNNING || backlog.flush == Flush.RUN_AGAIN;
            backlog.flush = Flush.RUN_AGAIN;
            if (running) {
                return;
            }
        }
        for (int tries = 0; tries < MAX_TRIES; tries++) {
            Held blocked;
            boolean resume = false;
            synchronized (this) {
                backlog.flush = Flush.RUNNING;
                blocked = forwardHeld(backlog);
                if (blocked == null) {
                    backlog.flush = Flush.IDLE;
                    resume = mayResume();
                }
            }
            if (resume) {
                resumeReading.run();
            }
            if (blocked == null) {
                return;
            }
            forwarder.whenWritable(blocked.source, blocked.message, () -> flush(backlog));
            synchronized (this) {
                if (backlog.flush == Flush.RUNNING) {
                    backlog.flush = Flush.AWAITING_ROOM;
                    return;
                }
            }
        }
        synchronized (this) {
            backlog.flush = Flush.IDLE;
        }
        scheduler.schedule(TRY_AGAIN, () -> flush(backlog));
    }

    /** Returns the message that found no room, or null when none is left. */
    private @Nullable Held forwardHeld(Backlog backlog) {
        while (!backlog.held.isEmpty()) {
            Held first = backlog.held.peekFirst();
            if (forwarder.forward(first.source, first.message) == ForwardOutcome.NO_ROOM) {
                return first;
            }
            backlog.held.removeFirst();
            backlog.moved = true;
            heldBytes -= size(first.message);
        }
        return null;
    }

    /** Drops what has not moved for a whole period, and forgets destinations that had room all the time. */
    private void endPeriod() {
        boolean resume;
        boolean again;
        synchronized (this) {
            backlogs.values().removeIf(backlog -> backlog.held.isEmpty() && !backlog.moved);
            for (Backlog backlog : backlogs.values()) {
                if (!backlog.moved) {
                    drop(backlog);
                }
                backlog.moved = false;
            }
            if (period == Period.BYPASSED || backlogs.size() > 1) {
                sharedPeriods = REMEMBERED;
            } else if (sharedPeriods > 0 && --sharedPeriods == 0 && reading == Reading.SHARED) {
                reading = Reading.SOLE;
            }
            again = !backlogs.isEmpty();
            period = again ? Period.BACKLOGGED : Period.CLEAR;
            resume = mayResume();
        }
        if (again) {
            scheduler.schedule(MAX_HOLD, this::endPeriod);
        }
        if (resume) {
            resumeReading.run();
        }
    }

    private void drop(Backlog backlog) {
        counters.dropped.add(backlog.held.size());
        backlog.held.forEach(lost -> heldBytes -= size(lost.message));
        backlog.held.clear();
    }

    /** Returns whether the caller has to resume reading, after it has left the lock. */
    private boolean mayResume() {
        if (reading != Reading.PAUSED || heldBytes > 0) {
            return false;
        }
        reading = Reading.SOLE;
        return true;
    }

    /** The payloads that wait for a destination. */
    private static final class Backlog {
        final ArrayDeque<Held> held = new ArrayDeque<>();
        /** Whether a held message has moved on in this period. If so, the path is slow but not stuck. */
        boolean moved;

        Flush flush = Flush.IDLE;
    }

    private record Held(XgressAddress source, Message message) {}
}
