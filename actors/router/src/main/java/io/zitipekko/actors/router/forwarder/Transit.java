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

    private final Forwarder forwarder;
    private final Scheduler scheduler;
    private final ForwarderCounters counters;
    private final Runnable pauseReading;
    private final Runnable resumeReading;
    /** The destinations that are full, or were full a moment ago. */
    private final ConcurrentHashMap<Destination, Backlog> crowds = new ConcurrentHashMap<>();
    /** Whether there is a crowd. */
    private volatile boolean crowded;
    /** Whether a message went to a destination without a crowd in this period. */
    private volatile boolean wentElsewhere;
    /** Whether the source has other destinations. */
    private volatile boolean shared;

    // Guarded by this object, as the crowds are.
    private int sharedPeriods;
    private int heldBytes;
    private boolean paused;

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
        if (crowded && isHeldBehindOthers(source, message, payload)) {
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
            crowds.values().forEach(this::drop);
            resume = mayResume();
        }
        if (resume) {
            resumeReading.run();
        }
    }

    /** Keeps the order: a payload queues up behind held ones for the same destination. */
    private boolean isHeldBehindOthers(XgressAddress source, Message message, boolean payload) {
        Destination next = forwarder.next(source, message);
        Backlog crowd = next == null ? null : crowds.get(next);
        if (crowd == null) {
            if (next != null && !wentElsewhere) {
                wentElsewhere = true;
                share();
            }
            return false;
        }
        if (payload) {
            synchronized (this) {
                if (!crowd.held.isEmpty()) {
                    add(crowd, source, message);
                    return true;
                }
            }
        }
        return false;
    }

    private void share() {
        boolean resume;
        synchronized (this) {
            shared = true;
            sharedPeriods = REMEMBERED;
            resume = mayResume();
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
        Backlog crowd;
        boolean ask;
        boolean firstCrowd;
        synchronized (this) {
            crowd = crowds.computeIfAbsent(next, full -> new Backlog());
            firstCrowd = !crowded;
            crowded = true;
            boolean began = crowd.held.isEmpty();
            // The present period is not a whole one for a crowd that begins within it.
            crowd.moved |= began && !firstCrowd;
            // A source that is not read asks again after each loss. With several turns its payloads move on all the
            // time, so that no more are lost.
            ask = shared ? !crowd.asked : began;
            crowd.asked = true;
            add(crowd, source, message);
        }
        if (firstCrowd) {
            scheduler.schedule(MAX_HOLD, this::endPeriod);
        }
        if (ask) {
            next.whenWritable(() -> flush(crowd));
        }
    }

    /**
     * Queues the message, or drops it beyond the limit. The first one may be of any length. Stops reading a source with
     * one destination.
     */
    private void add(Backlog crowd, XgressAddress source, Message message) {
        if (!shared && !paused) {
            paused = true;
            // Pause within the lock, so that no other thread can resume first.
            pauseReading.run();
        }
        int size = size(message);
        if (!crowd.held.isEmpty() && heldBytes + size > (shared ? SHARED_BYTES : MAX_HELD_BYTES)) {
            counters.dropped.increment();
            return;
        }
        // A short payload must not keep the whole block in memory with which it was read.
        crowd.held.add(new Held(source, crowd.held.isEmpty() ? message : message.compact()));
        heldBytes += size;
        counters.held.increment();
    }

    private static int size(Message message) {
        return message.body().size() + MESSAGE_OVERHEAD;
    }

    /**
     * Forwards held messages while there is room. A destination may report room and then have none, even from within
     * this method. So repeated reports are handled in a loop, not by recursion, and after some attempts only after a
     * pause. Several threads may call this at the same time; one of them does the work.
     */
    private void flush(Backlog crowd) {
        synchronized (this) {
            crowd.toldOfRoom = true;
            crowd.asked = false;
            if (crowd.flushing) {
                return;
            }
            crowd.flushing = true;
        }
        for (int tries = 0; tries < MAX_TRIES; tries++) {
            Held blocked;
            boolean resume = false;
            synchronized (this) {
                crowd.toldOfRoom = false;
                blocked = forwardHeld(crowd);
                crowd.asked = blocked != null;
                if (blocked == null) {
                    crowd.flushing = false;
                    resume = mayResume();
                }
            }
            if (resume) {
                resumeReading.run();
            }
            if (blocked == null) {
                return;
            }
            forwarder.whenWritable(blocked.source, blocked.message, () -> flush(crowd));
            synchronized (this) {
                if (!crowd.toldOfRoom) {
                    crowd.flushing = false;
                    return;
                }
            }
        }
        synchronized (this) {
            crowd.flushing = false;
        }
        scheduler.schedule(TRY_AGAIN, () -> flush(crowd));
    }

    /** Returns the message that found no room, or null when none is left. */
    private @Nullable Held forwardHeld(Backlog crowd) {
        while (!crowd.held.isEmpty()) {
            Held first = crowd.held.peekFirst();
            if (forwarder.forward(first.source, first.message) == ForwardOutcome.NO_ROOM) {
                return first;
            }
            crowd.held.removeFirst();
            crowd.moved = true;
            heldBytes -= size(first.message);
        }
        return null;
    }

    /** Drops what has not moved for a whole period, and forgets destinations that had room all the time. */
    private void endPeriod() {
        boolean resume;
        boolean again;
        synchronized (this) {
            crowds.values().removeIf(crowd -> crowd.held.isEmpty() && !crowd.moved);
            for (Backlog crowd : crowds.values()) {
                if (!crowd.moved) {
                    drop(crowd);
                }
                crowd.moved = false;
            }
            if (wentElsewhere || crowds.size() > 1) {
                sharedPeriods = REMEMBERED;
                wentElsewhere = false;
            } else if (sharedPeriods > 0 && --sharedPeriods == 0) {
                shared = false;
            }
            crowded = again = !crowds.isEmpty();
            resume = mayResume();
        }
        if (again) {
            scheduler.schedule(MAX_HOLD, this::endPeriod);
        }
        if (resume) {
            resumeReading.run();
        }
    }

    private void drop(Backlog crowd) {
        counters.dropped.add(crowd.held.size());
        crowd.held.forEach(lost -> heldBytes -= size(lost.message));
        crowd.held.clear();
    }

    /** Returns whether the caller has to resume reading, after it has left the lock. */
    private boolean mayResume() {
        boolean resume = paused && (shared || heldBytes == 0);
        paused &= !resume;
        return resume;
    }

    /** The payloads that wait for a destination. */
    private static final class Backlog {
        final ArrayDeque<Held> held = new ArrayDeque<>();
        /** Whether a held message has moved on in this period. If so, the path is slow but not stuck. */
        boolean moved;

        boolean flushing;
        boolean toldOfRoom;
        /** Whether the destination will report room. */
        boolean asked;
    }

    private record Held(XgressAddress source, Message message) {}
}
