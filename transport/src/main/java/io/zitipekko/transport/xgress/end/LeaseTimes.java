package io.zitipekko.transport.xgress.end;

import io.zitipekko.transport.xgress.PathNotice;
import java.nio.ByteBuffer;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * The leases of the two ends of a connection, and their renewal (protocol/02 section 20). An end sends the time through the circuit, and holds
 * a lease until {@link PathNotice#LEASE_TIME} after a time that has come back the same way. The dial and its answer may count as the
 * first such round trip. Not thread-safe.
 */
final class LeaseTimes {
    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1000 * MILLI;
    private static final long PAST = Long.MIN_VALUE;
    private static final long NEVER = SendBuffer.NEVER;
    private static final long LEASE = PathNotice.LEASE_TIME.toNanos();
    private static final long RENEW_EVERY = 500 * MILLI;

    /** The other end drops a payload that arrives after its lease, so the last one leaves this much earlier. */
    private static final long MARGIN = 250 * MILLI;

    // Each payload pays for some time of renewals. So a connection with a rare keepalive causes none.
    private static final long PAID_BY_PAYLOAD = 2 * SECOND;
    private static final long PAID_TO_START = 3 * SECOND;
    private static final long MAX_PAID = 15 * SECOND;

    /** Stamps count from here, so that none is 0. */
    private final long origin;

    private int unpaidPayloads;
    private long paidUntil = PAST;
    private long renewAt = NEVER;
    private long firstRenewal = PAST;
    private long lastStamp;
    private long stampToEcho;
    private boolean peerHasAsked;
    private boolean renewed;
    private long ownUntil = PAST;
    private long peersUntil = PAST;
    private long routedTrip = NEVER;

    LeaseTimes(long now) {
        this.origin = now - MILLI;
    }

    boolean holdsOwn(long now) {
        return now < ownUntil;
    }

    /** Whether this end has asked for no lease yet. */
    boolean isFirst() {
        return lastStamp == 0;
    }

    /** When the first of the two leases ends. */
    long bothUntil() {
        return Math.min(ownUntil, peersUntil);
    }

    /** The shortest round trip through the routers; {@link SendBuffer#NEVER} before the first. */
    long routedTrip() {
        return routedTrip;
    }

    long renewAt() {
        return renewAt;
    }

    void countPayload() {
        unpaidPayloads++;
    }

    void forgetPayments() {
        paidUntil = PAST;
    }

    void pay(long now, boolean hasPath) {
        if (unpaidPayloads > 0) {
            paidUntil = Math.min(now + MAX_PAID, Math.max(now, paidUntil) + unpaidPayloads * PAID_BY_PAYLOAD);
            unpaidPayloads = 0;
            if (renewAt == NEVER && hasPath && paidUntil - now >= PAID_TO_START) {
                renewAt = Math.max(now, firstRenewal);
            }
        }
    }

    void newPath(long now, boolean hasPath) {
        endPeers();
        renewAt = hasPath && now < paidUntil ? now : NEVER;
    }

    /**
     * Counts the dial as a lease. A connection that ends before the first renewal sends no notice through the routers.
     *
     * @param sentAt when this end sent the dial or its answer
     */
    void dialed(long sentAt, boolean initiator) {
        ownUntil = Math.max(ownUntil, sentAt + LEASE);
        firstRenewal = sentAt + renewalAfter(!initiator);
        renewAt = renewAt == NEVER ? NEVER : Math.max(renewAt, firstRenewal);
    }

    /** The dial's time is the first estimate of the routers' round trip. */
    void answered(long sentAt, long now) {
        routedTrip = Math.min(routedTrip, now - sentAt);
    }

    /** The dialer begins on the path, and tells the host so. The host has answered after {@code sentAt}, so its lease ends later. */
    void begin(long sentAt, long directTrip) {
        peersUntil = sentAt + LEASE - MARGIN - directTrip;
        renewed = true;
    }

    /** The new circuit has yet to prove itself. */
    void newCircuit() {
        ownUntil = PAST;
        routedTrip = NEVER;
        stampToEcho = 0;
    }

    void endPeers() {
        peersUntil = PAST;
    }

    void onPeerReady(int millisLeft, long now, long directTrip) {
        peersUntil = now + Math.min(LEASE, millisLeft * MILLI) - MARGIN - directTrip;
    }

    /** @param answers whether this end answers requests */
    void onLease(long stamp, long echo, boolean answers, long now) {
        if (stamp != 0 && answers) {
            stampToEcho = stamp;
            // Only a first request gets one in return. Otherwise the ends would ask each other forever.
            peerHasAsked |= echo == 0;
        }
        if (echo > 0 && echo <= lastStamp && origin + echo + LEASE > ownUntil) {
            ownUntil = origin + echo + LEASE;
            routedTrip = Math.min(routedTrip, now - origin - echo);
            renewed = true;
        }
    }

    boolean isRequestDue(long now) {
        return now >= renewAt || peerHasAsked;
    }

    /** @param notBefore {@link SendBuffer#NEVER} if there is no path */
    void scheduleNextRequest(long now, long notBefore) {
        long next = now + renewalAfter(peerHasAsked);
        peerHasAsked = false;
        renewAt = now < paidUntil ? Math.max(next, notBefore) : NEVER;
    }

    /** An end that answers waits a little longer than the one that asks, so that one exchange serves both. */
    private static long renewalAfter(boolean answers) {
        return RENEW_EVERY + (answers ? RENEW_EVERY / 5 : 0);
    }

    /** The body of the next lease notice; null if there is nothing to send. */
    @Nullable
    ByteString takeNotice(boolean asks, long now) {
        if (!asks && stampToEcho == 0) {
            return null;
        }
        lastStamp = asks ? now - origin : lastStamp;
        ByteBuffer body = ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(asks ? lastStamp : 0)
                .putLong(stampToEcho);
        stampToEcho = 0;
        return ByteString.fromArrayUnsafe(body.array());
    }

    /** The body of a notice that tells the other end of a renewed lease; null if there is none. */
    @Nullable
    ByteString takeReady(long now) {
        boolean due = renewed && holdsOwn(now);
        renewed = false;
        return due
                ? ByteString.fromArrayUnsafe(ByteBuffer.allocate(Integer.BYTES)
                        .putInt((int) ((ownUntil - now) / MILLI))
                        .array())
                : null;
    }
}
