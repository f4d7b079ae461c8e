package io.zitipekko.transport.xgress.end;

import io.zitipekko.transport.xgress.Acknowledgement;
import io.zitipekko.transport.xgress.CircuitId;
import java.util.Arrays;

/**
 * Collects sequences for one acknowledgement. The first long payload after a pause is acknowledged at once. During a burst,
 * sequences are collected for a fraction of a millisecond, or until there are {@value #MAX_WAITING} of them or 128 KiB.
 * The delay must be short, because the sender counts it as part of the round trip (protocol/04 section 9).
 *
 * <p>Each acknowledgement is a separate message through all hops, so a steady stream gets larger batches: twice the
 * size, within twice the time. A stream is steady after 4 MiB in order, until a payload is missing or the sender slows
 * down. Its window is then about 1 MiB, so acknowledging a quarter of that at once causes no burst.
 *
 * <p>The acknowledgement of short payloads waits longer, to share the write of this end's next payload. A write of its own would wake a thread
 * at each hop, which costs more than the payload did. Not thread-safe.
 */
final class AckBatch {
    private static final int MAX_WAITING = 16;
    private static final int MAX_WAITING_BYTES = 128 << 10;
    private static final long STEADY_FROM = 4 << 20;
    private static final int STEADY_FACTOR = 2;
    private static final int LONG_DEADLINE_FACTOR = 8;
    private static final int SHORT_PAYLOAD = 4 << 10;
    /**
     * Limit on sequences collected while the fabric takes no acknowledgement. The sender repeats the payloads beyond
     * it, which are acknowledged then.
     */
    private static final int MAX_HELD = 4096;

    private final long delayNanos;
    private final long notableStore;
    private int[] sequences = new int[MAX_WAITING];
    private int count;
    private long bytes;
    private int lastSize;
    // Bytes received in order and fast enough since the last interruption.
    private long steadyBytes;
    private boolean onlyShort = true;
    private long firstAt;
    private int stamp;
    private boolean urgent;
    private long lastSent;
    private long lastAdvertised;
    /** Number of payloads that were stored when one was refused; negative if the peer need not learn of new room. */
    private int refusedAt = -1;

    /**
     * @param notableStore number of stored bytes that slows the sender down. When the store falls again after such a
     *     report, the sender is told at once
     */
    AckBatch(long delayNanos, long notableStore, long now) {
        this.delayNanos = delayNanos;
        this.notableStore = notableStore;
        this.lastSent = now - delayNanos;
    }

    void add(int sequence, int payloadStamp, int size, boolean atOnce, long now) {
        firstAt = count == 0 ? now : firstAt;
        urgent |= atOnce;
        stamp = payloadStamp;
        bytes += size;
        lastSize = size;
        onlyShort &= size < SHORT_PAYLOAD;
        steadyBytes = atOnce ? 0 : steadyBytes + size;
        if (count == MAX_HELD) {
            return;
        }
        if (count == sequences.length) {
            sequences = Arrays.copyOf(sequences, count * 2);
        }
        sequences[count++] = sequence;
    }

    /**
     * The local side took data. If the last report to the peer showed little room, or a payload was refused, the peer
     * must learn of the new room.
     */
    void stored(long bytesNow, int payloadsNow) {
        urgent |= lastAdvertised > notableStore && bytesNow < lastAdvertised / 2;
        if (payloadsNow <= refusedAt / 2) {
            roomAgain();
        }
    }

    /** The peer sends a refused payload again as soon as it learns of this. */
    void roomAgain() {
        urgent |= refusedAt >= 0;
        refusedAt = -1;
    }

    /** A payload found no room. The stored bytes do not show that if there are very many small payloads, or if memory is short. */
    void refused(int payloadsNow) {
        refusedAt = payloadsNow;
    }

    /** This end sends a payload, whose write an acknowledgement may share. */
    void sent(long now) {
        urgent |= count > 0 && onlyShort && now - firstAt >= delayNanos;
    }

    boolean isDue(long now) {
        return urgent
                || count >= MAX_WAITING * factor()
                || bytes >= maxBytes()
                || (count > 0 && now >= (onlyShort ? deadline() : lastSent + delayNanos * factor()));
    }

    /** A sender makes its payloads longer than 128 KiB only while its window holds four of them. So two can share an acknowledgement. */
    private long maxBytes() {
        return factor() == 1
                ? MAX_WAITING_BYTES
                : STEADY_FACTOR * (long) Math.clamp(lastSize, MAX_WAITING_BYTES, 2 * MAX_WAITING_BYTES);
    }

    private int factor() {
        return steadyBytes >= STEADY_FROM ? STEADY_FACTOR : 1;
    }

    /** Makes the waiting sequences due now. */
    void hurry() {
        urgent = true;
    }

    /** Whether there is nothing to report. */
    boolean isEmpty() {
        return count == 0 && !urgent;
    }

    /**
     * The latest time to send the acknowledgement; {@link SendBuffer#NEVER} when there is none. In a steady stream the
     * next payload comes before any timer, which would only matter at the end of the stream. Its deadline is therefore
     * longer, to save wake-ups.
     */
    long deadline() {
        if (urgent || count == 0) {
            return urgent ? lastSent + delayNanos : SendBuffer.NEVER;
        }
        return onlyShort
                ? firstAt + delayNanos * LONG_DEADLINE_FACTOR
                : lastSent + delayNanos * (factor() == 1 ? 1 : LONG_DEADLINE_FACTOR);
    }

    Acknowledgement take(CircuitId circuitId, int flags, long storedBytes, long now) {
        if (!urgent && bytes < MAX_WAITING_BYTES / 2) {
            // The acknowledgement was due by time, not by size, so the stream is not steady.
            steadyBytes = 0;
        }
        lastSent = now;
        lastAdvertised = storedBytes;
        // A sender takes a falling number for new room. So a refusal counts as a byte, in case that nothing is stored.
        long reported = storedBytes + (refusedAt < 0 ? 0 : 1);
        Acknowledgement ack = Acknowledgement.of(
                circuitId,
                flags,
                Math.min(reported, Acknowledgement.UNKNOWN_BUFFER),
                count == 0 ? 0 : stamp,
                Arrays.copyOf(sequences, count));
        count = 0;
        bytes = 0;
        onlyShort = true;
        urgent = false;
        if (sequences.length > 4 * MAX_WAITING) {
            sequences = new int[MAX_WAITING];
        }
        return ack;
    }

    /** The fabric did not take the acknowledgement. The next one repeats its sequences. */
    void giveBack(Acknowledgement ack) {
        urgent = true;
        for (int sequence : ack.sequences()) {
            add(sequence, ack.rttStamp(), 0, true, lastSent);
        }
    }
}
