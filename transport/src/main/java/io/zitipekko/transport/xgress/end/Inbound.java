package io.zitipekko.transport.xgress.end;

import io.zitipekko.transport.xgress.Payload;
import io.zitipekko.transport.xgress.PayloadFlags;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * The receiving direction of a circuit's end: restores the order, interprets the flags and keeps elements for the local
 * side. Not thread-safe.
 */
final class Inbound {
    private final ReceiveBuffer buffer;
    private final ArrayDeque<Delivery> deliveries = new ArrayDeque<>();
    // Capabilities of the peer. Null until its first payload; 0 while none of its payloads has some. A host that writes
    // at once sends them behind its first data.
    private @Nullable Integer peerCapabilities;
    private boolean takesNoMore;
    private boolean finishedQueued;
    private boolean endReceived;
    private boolean peerGone;
    private boolean discarding;

    Inbound(int limitBytes, int firstSequence, CircuitMemory.Part memory) {
        this.buffer = new ReceiveBuffer(limitBytes, firstSequence, memory);
    }

    ReceiveBuffer.Outcome accept(Payload payload, boolean wanted) {
        return buffer.accept(payload, wanted);
    }

    /**
     * Processes the payloads that are in order now.
     *
     * @return the peer's mistake, or null
     */
    @Nullable
    String advance() {
        Payload payload;
        while ((payload = buffer.nextInOrder()) != null) {
            int size = payload.content().size();
            if (peerCapabilities == null || payload.capabilities().isPresent()) {
                peerCapabilities = payload.capabilities().orElse(0);
            }
            if (size == 0 || discarding) {
                buffer.taken(size);
                payload.content().release();
            } else if (finishedQueued) {
                buffer.taken(size);
                payload.content().release();
                return "payload " + payload.sequence() + " of " + size + " bytes after the end of the peer's data";
            } else {
                deliveries.add(new Delivery.Data(payload));
            }
            takesNoMore |= payload.has(PayloadFlags.WRITE_FAILED);
            boolean end = payload.has(PayloadFlags.EOF | PayloadFlags.CIRCUIT_END);
            // A peer that uses EOF for a half-close sends CircuitEnd only when it has closed both directions. No
            // message reaches it any more.
            peerGone |= payload.has(PayloadFlags.CIRCUIT_END)
                    && PayloadFlags.has(peerCapabilities, PayloadFlags.CAPABILITY_EOF);
            if (!peerGone && (end || PayloadFlags.has(payload.edgeFlags(), PayloadFlags.EDGE_FIN))) {
                finish();
            }
            endReceived |= end;
        }
        return buffer.isExhausted() ? "the circuit's sequence numbers are exhausted" : null;
    }

    private void finish() {
        if (!finishedQueued && !discarding) {
            deliveries.add(new Delivery.Finished(takesNoMore));
        }
        finishedQueued = true;
    }

    /** Sets the peer's capabilities early, from a payload that is not in order yet. */
    void capabilities(int capabilities) {
        if (peerCapabilities == null) {
            peerCapabilities = capabilities;
        }
    }

    /** Null until a payload of the peer has arrived. */
    @Nullable
    Integer peerCapabilities() {
        return peerCapabilities;
    }

    @Nullable
    Delivery poll() {
        Delivery next = deliveries.poll();
        if (next instanceof Delivery.Data data) {
            buffer.taken(data.payload().content().size());
        }
        return next;
    }

    boolean hasDeliveries() {
        return !deliveries.isEmpty();
    }

    /** Whether the peer's direction has ended and the local side has taken all of its data. */
    boolean isEnded() {
        return endReceived && deliveries.isEmpty();
    }

    /** Whether the peer has closed the circuit. */
    boolean isPeerGone() {
        return peerGone;
    }

    boolean isEndReceived() {
        return endReceived;
    }

    /** The local side wants no more data. Drops waiting and future elements. */
    void discard() {
        discarding = true;
        for (Delivery next = poll(); next != null; next = poll()) {
            if (next instanceof Delivery.Data data) {
                data.payload().content().release();
            }
        }
    }

    /** Adds the last element. */
    void close(CircuitClosed how) {
        buffer.end();
        deliveries.add(new Delivery.Closed(how));
    }

    /**
     * Drops all elements but the last, because the local side did not take them.
     *
     * @param reason replaces the circuit's own reason if data is lost
     */
    void dropUntaken(CircuitClosed reason) {
        Delivery last = deliveries.pollLast();
        boolean lost = buffer.storedBytes() > 0;
        discard();
        if (last != null) {
            deliveries.add(lost ? new Delivery.Closed(reason) : last);
        }
    }

    ReceiveBuffer buffer() {
        return buffer;
    }

    long storedBytes() {
        return buffer.storedBytes();
    }

    int storedCount() {
        return buffer.storedCount();
    }

    boolean hasGap() {
        return buffer.hasGap();
    }
}
