package io.zitipekko.transport.overload;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A token bucket for handshakes, whose rate keeps the node's queueing delay near a target. The delay shows all that a new
 * connection costs, up to its login and its lists, on whatever CPU time the node really gets. A peer that is slow or
 * silent adds none.
 *
 * <p>It is a proportional-integral controller, as in PIE (RFC 8033), but for the logarithm of the rate. So the same
 * gains fit every size of machine. An idle port measures nothing. Times are those of {@link System#nanoTime}. Not
 * thread-safe.
 */
public final class HandshakeRate {
    /** The time between two probes. */
    static final long TICK = TimeUnit.MILLISECONDS.toNanos(50);

    /** In seconds. Above a container's throttling, and far below the 600 ms after which SDKs doubt a router. */
    private static final double TARGET = 0.08;

    // Small enough for peers that are 200 ms away, whose logins come that long after their handshakes have begun.
    private static final double PROPORTIONAL_GAIN = 3;
    private static final double INTEGRAL_GAIN = 3;
    /** A node with empty queues doubles the rate about twice a second. */
    private static final double SLOW_START_GAIN = 1.5;

    private static final long SLOW_START_AFTER = TimeUnit.SECONDS.toNanos(2);
    /** Per second. Whatever else keeps a node busy, it must not shut everybody out. A cold JVM may not manage more. */
    private static final double MIN_RATE = 2;
    /** So that the rate recovers soon after a long delay. */
    private static final double MIN_BASE = 10;

    private static final double FIRST_PER_PROCESSOR = 50;
    private static final double BURST_SECONDS = 0.3;
    private static final double MIN_BURST = 8;
    /** A few handshakes are not worth a probe. */
    private static final int HANDSHAKES_PER_PROBE = 4;
    /** An older measurement says nothing about the present. */
    private static final long MEASUREMENT_LASTS = TimeUnit.SECONDS.toNanos(1);
    /** After this, an overload is over, and a probe has been lost in a node that has stopped. */
    private static final long FORGOTTEN = TimeUnit.SECONDS.toNanos(10);

    private final Supplier<CompletableFuture<Long>> probes;
    private final double first;

    /** The rate without any delay. */
    private double base;

    private double perSecond;
    private double tokens;
    private long updatedAt;
    private long aboveTargetAt;
    /** Whether the last peer has had to wait. */
    private boolean limiting;

    private @Nullable CompletableFuture<Long> probe;
    private long probedAt;
    private int takenSinceProbe;
    private long measured;
    private long measuredAt;

    /** @param probes starts a probe, which completes with the time at which it has passed the node's queues */
    public HandshakeRate(Supplier<CompletableFuture<Long>> probes, int processors, long now) {
        this.probes = probes;
        this.first = FIRST_PER_PROCESSOR * processors;
        this.base = first;
        this.perSecond = first;
        this.tokens = burst();
        this.updatedAt = now;
        this.aboveTargetAt = now - FORGOTTEN;
        this.probedAt = now - TICK;
        this.measuredAt = now;
    }

    /** Whether a handshake may begin now. Call it only for a peer that waits, because a refusal counts as demand. */
    boolean hasRoom(long now) {
        adjust(delay(now) / 1e9, now);
        tokens = Math.min(burst(), tokens + perSecond * (now - updatedAt) / 1e9);
        updatedAt = now;
        limiting = tokens < 1;
        if (probe == null && now - probedAt >= TICK && (limiting || takenSinceProbe >= HANDSHAKES_PER_PROBE)) {
            probe = probes.get();
            probedAt = now;
            takenSinceProbe = 0;
        }
        return !limiting;
    }

    /** A handshake begins. */
    void take() {
        tokens--;
        takenSinceProbe++;
    }

    /** The time until {@link #hasRoom} should be asked again. */
    long pause() {
        return Math.min(TICK, (long) (1e9 / perSecond));
    }

    /** A probe that is still under way counts too, so the rate falls before a long delay has ended. */
    private long delay(long now) {
        if (probe != null && probe.isDone()) {
            measuredAt = probe.join();
            measured = measuredAt - probedAt;
            probe = null;
        } else if (now - probedAt > FORGOTTEN) {
            probe = null;
        }
        return Math.max(now - measuredAt < MEASUREMENT_LASTS ? measured : 0, probe == null ? 0 : now - probedAt);
    }

    private void adjust(double delay, long now) {
        if (delay > TARGET) {
            aboveTargetAt = now;
        } else if (now - aboveTargetAt >= FORGOTTEN) {
            base = Math.max(base, first);
        }
        // A rate that nobody uses up has not been tried, and must not grow.
        if (limiting || delay > TARGET) {
            boolean idle = delay < TARGET / 4 && now - aboveTargetAt >= SLOW_START_AFTER;
            double growth = idle ? SLOW_START_GAIN : INTEGRAL_GAIN * (TARGET - delay);
            base = Math.max(MIN_BASE, base * Math.exp(growth * Math.min(now - updatedAt, 2 * TICK) / 1e9));
        }
        perSecond = Math.max(MIN_RATE, base * Math.exp(-PROPORTIONAL_GAIN * delay));
    }

    private double burst() {
        return Math.max(MIN_BURST, perSecond * BURST_SECONDS);
    }
}
