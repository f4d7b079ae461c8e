package io.zitipekko.actors.controller.fabric.terminator;

import java.time.Duration;
import java.time.Instant;

/**
 * The dynamic cost of a terminator (protocol/03 section 8.3). Each open circuit adds 2, each failed dial adds 20, and
 * each successful dial subtracts 2. The cost of failures decreases every minute, and faster when the last failure is
 * long ago. Thread-safe.
 */
final class DialCost {
    static final int MAX = 65535;
    private static final int PER_CIRCUIT = 2;
    private static final int PER_FAILURE = 20;
    private static final int PER_SUCCESS = 2;
    private static final int MIN_CREDIT = 10;
    private static final Duration CREDIT_EVERY = Duration.ofMinutes(1);
    private static final Duration DOUBLE_EVERY = Duration.ofMinutes(5);

    private int circuits;
    private int failureCost;
    private Instant lastFailure = Instant.EPOCH;
    private Instant credited = Instant.EPOCH;

    synchronized void circuitOpened() {
        circuits++;
    }

    synchronized void circuitClosed() {
        circuits = Math.max(0, circuits - 1);
    }

    synchronized void failed(Instant now) {
        credit(now);
        if (failureCost == 0) {
            credited = now;
        }
        failureCost = Math.min(MAX, failureCost + PER_FAILURE);
        lastFailure = now;
    }

    synchronized void succeeded(Instant now) {
        credit(now);
        failureCost = Math.max(0, failureCost - PER_SUCCESS);
    }

    /** 0..65535. */
    synchronized int value(Instant now) {
        credit(now);
        return (int) Math.min(MAX, (long) circuits * PER_CIRCUIT + failureCost);
    }

    /** Whether the cost is zero, so that the object can be dropped. */
    synchronized boolean idle(Instant now) {
        return value(now) == 0;
    }

    private void credit(Instant now) {
        // Each round subtracts at least 10, so this loop ends soon even after a long time.
        while (failureCost > 0 && !credited.plus(CREDIT_EVERY).isAfter(now)) {
            credited = credited.plus(CREDIT_EVERY);
            long doublings = Math.min(
                    20, Math.max(0, Duration.between(lastFailure, credited).dividedBy(DOUBLE_EVERY)));
            failureCost = Math.max(0, failureCost - (int) Math.max(MIN_CREDIT, 1L << doublings));
        }
    }
}
