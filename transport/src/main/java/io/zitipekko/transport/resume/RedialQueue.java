package io.zitipekko.transport.resume;

import io.zitipekko.transport.xgress.end.CircuitTimer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/**
 * The connections that wait for one host. While it answers, many dial at once. Otherwise they take turns, so that an
 * absent host costs the controllers about one dial a second, however many connections it has. Thread-safe.
 */
final class RedialQueue {
    private static final int AT_ONCE = 128;
    /** A dial that takes longer may hang on a dead path, so it no longer holds up the next one. */
    private static final long SLOW = 500_000_000L;

    private static final long FIRST_PAUSE = 50_000_000L;
    private static final long MAX_PAUSE = 750_000_000L;
    private static final long MAX_PAUSE_WHEN_BUSY = 8_000_000_000L;
    /** With very many absent hosts, all queues together dial at most this often. */
    private static final long PAUSE_PER_QUEUE = 20_000_000L;
    /** A router that has just started, or lacks the device's posture, refuses for a moment what the policies allow. */
    private static final long DENIED_FOR_GOOD = 3_000_000_000L;

    private static final long NEVER = Long.MAX_VALUE;

    enum Outcome {
        /** The connection has resumed, or has been told that it cannot. */
        ANSWERED,
        /** No dial was sent. */
        SKIPPED,
        FAILED,
        /** A node is busy. */
        TURNED_AWAY,
        DENIED
    }

    interface Waiter {
        boolean needsCircuit();

        /** Never fails. */
        CompletionStage<Outcome> redial();

        void deny();
    }

    private final CircuitTimer timer;
    private final IntSupplier queues;
    private final Consumer<RedialQueue> onEmpty;

    // Guarded by this. A waiter is either ready, or dialing since some time.
    private final Set<Waiter> ready = new LinkedHashSet<>();
    private final Map<Waiter, Long> dialing = new LinkedHashMap<>();
    private boolean answers = true;
    private long answeredAt;
    private long pause;
    private long pausedUntil;
    private long deniedSince = NEVER;
    private long wakeAt = NEVER;

    /** @param onEmpty may be called several times */
    RedialQueue(CircuitTimer timer, IntSupplier queues, Consumer<RedialQueue> onEmpty) {
        this.timer = timer;
        this.queues = queues;
        this.onEmpty = onEmpty;
        this.answeredAt = timer.nanoTime();
        this.pausedUntil = answeredAt;
    }

    /** Idempotent. */
    void add(Waiter waiter) {
        synchronized (this) {
            if (!dialing.containsKey(waiter) && ready.add(waiter)) {
                wake(timer.nanoTime());
            }
        }
    }

    /** Dials start on the timer's thread, so that no caller's lock is held and no stack grows. */
    private void wake(long at) {
        if (at < wakeAt) {
            wakeAt = at;
            timer.schedule(Math.max(0, at - timer.nanoTime()), () -> run(at));
        }
    }

    private void run(long planned) {
        List<Waiter> next = new ArrayList<>();
        long now = timer.nanoTime();
        boolean empty;
        synchronized (this) {
            if (wakeAt != planned) {
                return;
            }
            wakeAt = NEVER;
            takeBackSlow(now);
            for (Iterator<Waiter> all = ready.iterator(); all.hasNext(); ) {
                Waiter waiter = all.next();
                if (!waiter.needsCircuit()) {
                    all.remove();
                } else if (now >= pausedUntil && dialing.size() < (answers ? AT_ONCE : 1)) {
                    all.remove();
                    dialing.put(waiter, now);
                    next.add(waiter);
                } else {
                    break;
                }
            }
            empty = ready.isEmpty() && dialing.isEmpty();
            if (!dialing.isEmpty()) {
                wake(dialing.values().iterator().next() + SLOW);
            }
            if (!ready.isEmpty() && now < pausedUntil) {
                wake(pausedUntil);
            }
        }
        if (empty) {
            onEmpty.accept(this);
        }
        next.forEach(waiter -> waiter.redial().thenAccept(outcome -> ended(waiter, now, outcome)));
    }

    private void takeBackSlow(long now) {
        for (Iterator<Map.Entry<Waiter, Long>> all = dialing.entrySet().iterator(); all.hasNext(); ) {
            Map.Entry<Waiter, Long> dial = all.next();
            if (now - dial.getValue() < SLOW) {
                return;
            }
            answers &= now - answeredAt < SLOW;
            ready.add(dial.getKey());
            all.remove();
        }
    }

    private void ended(Waiter waiter, long began, Outcome outcome) {
        List<Waiter> denied = List.of();
        synchronized (this) {
            long now = timer.nanoTime();
            // A skipped one keeps its place until it counts as slow, or it would be skipped again at once.
            if ((outcome != Outcome.SKIPPED || !waiter.needsCircuit()) && dialing.remove(waiter, began)) {
                ready.add(waiter);
            }
            if (outcome == Outcome.ANSWERED) {
                answers = true;
                answeredAt = now;
                pause = 0;
                pausedUntil = now;
                deniedSince = NEVER;
            } else if (outcome != Outcome.SKIPPED) {
                answers = false;
                deniedSince = outcome == Outcome.DENIED ? Math.min(deniedSince, now) : NEVER;
                slowDown(now, outcome == Outcome.TURNED_AWAY ? MAX_PAUSE_WHEN_BUSY : MAX_PAUSE);
            }
            if (deniedSince != NEVER && now - deniedSince >= DENIED_FOR_GOOD) {
                denied = List.copyOf(ready);
            }
            wake(now);
        }
        denied.forEach(Waiter::deny);
    }

    /** Dials that were under way together count as one failure. */
    private void slowDown(long now, long longest) {
        if (now >= pausedUntil) {
            pause = Math.min(longest, Math.max(FIRST_PAUSE, 2 * pause));
            long usual = Math.max(pause, PAUSE_PER_QUEUE * queues.getAsInt());
            pausedUntil = now + usual - ThreadLocalRandom.current().nextLong(usual / 3);
        }
    }
}
