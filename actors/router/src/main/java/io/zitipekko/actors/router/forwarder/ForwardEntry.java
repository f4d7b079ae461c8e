package io.zitipekko.actors.router.forwarder;

import io.zitipekko.transport.xgress.XgressAddress;
import java.util.concurrent.atomic.AtomicLongFieldUpdater;

/**
 * One direction of a circuit through this router, with the traffic since the last reading. Usually a single thread
 * forwards a direction at a time, so the counter has no contention.
 */
final class ForwardEntry {
    /** The traffic since the last call, with the size of one of the payloads. */
    record Traffic(long payloads, long bytes, int sample) {}

    private static final AtomicLongFieldUpdater<ForwardEntry> COUNTED =
            AtomicLongFieldUpdater.newUpdater(ForwardEntry.class, "counted");
    /** Payloads and bytes share one number, because each atomic change costs some nanoseconds per payload. */
    private static final int BYTE_BITS = 40;

    private static final long ONE_PAYLOAD = 1L << BYTE_BITS;
    /** The size of each sixteenth payload is kept. The last payload before a reading would often end a larger write. */
    private static final long SAMPLED = 15 * ONE_PAYLOAD;

    final XgressAddress source;
    final XgressAddress destination;
    final Forward.Kind kind;
    final SeenPayloads seen = new SeenPayloads();
    private volatile long counted;
    private int sample;

    ForwardEntry(Forward forward) {
        this.source = forward.source();
        this.destination = forward.destination();
        this.kind = forward.kind();
    }

    void count(int size) {
        if ((COUNTED.getAndAdd(this, ONE_PAYLOAD + size) & SAMPLED) == 0) {
            sample = size;
        }
    }

    Traffic take() {
        long taken = counted == 0 ? 0 : COUNTED.getAndSet(this, 0);
        return new Traffic(taken >>> BYTE_BITS, taken & ONE_PAYLOAD - 1, sample);
    }
}
