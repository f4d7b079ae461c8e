package io.zitipekko.actors.router.forwarder;

import io.zitipekko.transport.xgress.CircuitId;
import io.zitipekko.transport.xgress.PathNotice;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * What a router knows of the direct paths of its SDKs: the bytes that they report, and when it last passed a lease. Both outlast
 * a circuit. Thread-safe.
 */
public final class DirectUse {
    /** After this time, no end holds a lease that has passed here. It is a little longer than a lease, for timers that are late. */
    public static final Duration LEASE_ENDS = PathNotice.LEASE_TIME.plusMillis(250);

    /** More than any line carries between two readings. Keeps the sums from overflowing. */
    private static final long MAX_BYTES = 1L << 36;

    private record End(CircuitId circuit, Map<String, String> tags, boolean initiator) {}

    private record Bytes(long sent, long received) {
        Bytes plus(Bytes more) {
            return new Bytes(Math.min(MAX_BYTES, sent + more.sent), Math.min(MAX_BYTES, received + more.received));
        }
    }

    private final LongSupplier nanoTime;
    private final Map<End, Bytes> unread = new ConcurrentHashMap<>();
    /** By the identity at either end. */
    private final Map<String, Long> lastLease = new ConcurrentHashMap<>();

    DirectUse(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Call it before passing on a lease of the circuit with these tags. */
    public void leased(Map<String, String> tags) {
        long now = nanoTime.getAsLong();
        lastLease.merge(tags.getOrDefault("clientId", ""), now, Math::max);
        lastLease.merge(tags.getOrDefault("hostId", ""), now, Math::max);
    }

    /** Whether a connection of such an identity may still carry data on a direct path, although its circuit is gone. */
    public boolean hasLease(Predicate<String> identity) {
        return lastLease.entrySet().stream().anyMatch(last -> identity.test(last.getKey()) && lasts(last.getValue()));
    }

    private boolean lasts(long lease) {
        return nanoTime.getAsLong() - lease < LEASE_ENDS.toNanos();
    }

    /** Ignores a malformed report. @param report the body of {@code EdgeContentType.DIRECT_BYTES} */
    public void count(CircuitId circuit, Map<String, String> tags, boolean initiator, ByteBuffer report) {
        if (report.remaining() == 2 * Long.BYTES) {
            long sent = report.getLong();
            long received = report.getLong();
            if (sent >= 0 && received >= 0) {
                Bytes more = new Bytes(Math.min(sent, MAX_BYTES), Math.min(received, MAX_BYTES));
                unread.merge(new End(circuit, tags, initiator), more, Bytes::plus);
            }
        }
    }

    /** Passes on the bytes since the last call. */
    void read(TrafficReader reader, Predicate<CircuitId> isOpen) {
        lastLease.values().removeIf(lease -> !lasts(lease));
        for (End end : List.copyOf(unread.keySet())) {
            Bytes bytes = unread.remove(end);
            if (bytes != null) {
                reader.movedDirectly(end.circuit(), end.tags(), end.initiator(), bytes.sent(), bytes.received());
                if (!isOpen.test(end.circuit())) {
                    reader.ended(end.circuit());
                }
            }
        }
    }
}
