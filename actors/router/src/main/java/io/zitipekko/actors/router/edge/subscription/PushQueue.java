package io.zitipekko.actors.router.edge.subscription;

import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Spreads the news of a change for many SDKs over some seconds, because most of them then ask a controller. A change for
 * a few does not wait for it. Not thread-safe.
 */
final class PushQueue {
    static final Duration TICK = Duration.ofMillis(20);

    /** Enough for the devices of a person. */
    private static final int AT_ONCE = 16;
    /** The queue empties in this many ticks, unless it is very short or very long. */
    private static final int TICKS = 250;

    private static final int MAX_PER_TICK = 10;

    private final Predicate<Subscriber> push;
    private final Set<Subscriber> waiting = new LinkedHashSet<>();
    private int perTick = 1;

    /** @param push tells whether it has sent anything */
    PushQueue(Predicate<Subscriber> push) {
        this.push = push;
    }

    /** @param concerned those whom one change may concern, the most likely first */
    void add(List<Subscriber> concerned) {
        int sent = 0;
        for (Subscriber subscriber : concerned) {
            if (sent == AT_ONCE) {
                waiting.add(subscriber);
            } else if (push.test(subscriber)) {
                sent++;
            }
        }
        perTick = Math.max(perTick, Math.min(MAX_PER_TICK, (waiting.size() + TICKS - 1) / TICKS));
    }

    void remove(Subscriber subscriber) {
        waiting.remove(subscriber);
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    void tick() {
        int sent = 0;
        for (Iterator<Subscriber> queue = waiting.iterator(); queue.hasNext() && sent < perTick; ) {
            Subscriber next = queue.next();
            queue.remove();
            sent += push.test(next) ? 1 : 0;
        }
        if (waiting.isEmpty()) {
            perTick = 1;
        }
    }
}
