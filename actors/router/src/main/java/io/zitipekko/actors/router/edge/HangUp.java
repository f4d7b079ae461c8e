package io.zitipekko.actors.router.edge;

import io.zitipekko.transport.text.RefusalCode;
import java.util.function.LongSupplier;

/**
 * Tells the end of an SDK's process from the loss of its path. The kernel closes the channel of a process that has ended.
 * An SDK that gives up a channel in an outage closes it too, but that arrives after a longer silence than its latency
 * probes allow. A reset tells nothing, because proxies and firewalls send one for a process that lives.
 */
final class HangUp {
    private static final long OUTAGE = 35_000_000_000L;
    /** What was queued during the outage arrives just before the close. */
    private static final long AFTER_OUTAGE = 10_000_000_000L;

    private final LongSupplier nanoTime;
    private volatile long heardAt;
    private volatile long outageEndedAt;

    HangUp(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.heardAt = nanoTime.getAsLong();
        this.outageEndedAt = heardAt - AFTER_OUTAGE;
    }

    void heard() {
        long now = nanoTime.getAsLong();
        if (now - heardAt > OUTAGE) {
            outageEndedAt = now;
        }
        heardAt = now;
    }

    /** Whether a channel that closes now, for this reason, was probably closed by the end of its process. */
    boolean explains(String reason) {
        long now = nanoTime.getAsLong();
        return RefusalCode.PEER_CLOSED.isIn(reason) && now - heardAt <= OUTAGE && now - outageEndedAt >= AFTER_OUTAGE;
    }
}
