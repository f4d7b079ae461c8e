package io.zitipekko.transport.xgress.end;

import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.xgress.Acknowledgement;
import io.zitipekko.transport.xgress.CircuitControl;
import io.zitipekko.transport.xgress.CircuitId;
import io.zitipekko.transport.xgress.Payload;
import io.zitipekko.transport.xgress.PayloadFlags;
import io.zitipekko.transport.xgress.XgressHeader;
import java.util.ArrayDeque;
import java.util.Objects;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** Chooses the next message of a circuit's end, and keeps what the fabric had no room for. Not thread-safe. */
final class CircuitOutput {
    /** A message on its way to the fabric, with the entry or acknowledgement to restore when the fabric has no room. */
    record Outgoing(
            Message message,
            SendBuffer.@Nullable Entry entry,
            @Nullable Acknowledgement ack,
            DirectEnd.@Nullable Way way) {
        Outgoing(Message message) {
            this(message, null, null, null);
        }
    }

    /** The message that tells the peer of the close. */
    private sealed interface CloseMessage {
        record None() implements CloseMessage {}

        /** @param message null until its first attempt */
        record Due(long until, @Nullable Message message) implements CloseMessage {}

        record Offered(long until, Message message) implements CloseMessage {}
    }

    static final Headers CAPABILITIES = Headers.builder()
            .bytes(XgressHeader.CAPABILITIES, new byte[] {0, 0, 1, 0})
            .build();

    private static final CloseMessage NO_CLOSE = new CloseMessage.None();
    private static final int MAX_CONTROLS = 16;
    private static final long RETRY_NANOS = 20_000_000;

    /** The longest time that the closing message waits for room in the fabric. The controller learns of the end only afterwards. */
    private static final long CLOSE_TIMEOUT_NANOS = 200_000_000;

    private final CircuitPath path;
    private final int ownMark;
    private final CircuitTimer timer;
    private final SendBuffer outbound;
    private final Inbound inbound;
    private final AckBatch acks;
    private final ArrayDeque<CircuitControl> controls = new ArrayDeque<>();

    private CloseMessage closeMessage = NO_CLOSE;
    private boolean payloadsBlocked;
    private boolean acksBlocked;
    private int timesUnblocked;
    private long retryAt = SendBuffer.NEVER;

    CircuitOutput(
            CircuitPath path, int ownMark, CircuitTimer timer, SendBuffer outbound, Inbound inbound, AckBatch acks) {
        this.path = path;
        this.ownMark = ownMark;
        this.timer = timer;
        this.outbound = outbound;
        this.inbound = inbound;
        this.acks = acks;
    }

    void queue(CircuitControl control) {
        if (controls.size() < MAX_CONTROLS) {
            controls.add(control);
        }
    }

    /** @param mayPayloads false while the terminator awaits the start */
    @Nullable
    Outgoing nextOfOpen(@Nullable DirectLease lease, boolean mayPayloads, long now) {
        Outgoing ofLease = lease == null ? null : nextOf(lease, now);
        if (ofLease != null) {
            return ofLease;
        }
        if (!acksBlocked && acks.isDue(now)) {
            DirectEnd.Way way = lease == null ? null : lease.wayOfAcks();
            Acknowledgement ack = acks.take(idOn(lease, way), ownMark, inbound.storedBytes(), now);
            return new Outgoing(ack.toMessage(), null, ack, way);
        }
        if (payloadsBlocked) {
            return null;
        }
        CircuitControl control = controls.poll();
        if (control != null) {
            return new Outgoing(control.toMessage());
        }
        SendBuffer.Entry entry = mayPayloads ? outbound.next(now) : null;
        if (entry == null) {
            return null;
        }
        DirectEnd.Way way = null;
        if (lease != null) {
            way = lease.wayOfPayloads();
            lease.sent(entry, now);
        }
        if (way == null) {
            path.expectAnswer(now, outbound.rtt().smoothed());
        }
        acks.sent(now);
        int flags = entry.flags | ownMark | (entry.isRetransmission() ? PayloadFlags.RETRANSMIT : 0);
        Payload payload =
                new Payload(idOn(lease, way), entry.sequence(), flags, stamp(), entry.headers, entry.body.share());
        return new Outgoing(payload.toMessage(), entry, null, way);
    }

    private CircuitId idOn(@Nullable DirectLease lease, DirectEnd.@Nullable Way way) {
        return lease == null ? path.id() : lease.idOn(way);
    }

    private @Nullable Outgoing nextOf(DirectLease lease, long now) {
        if (lease.choose(now)) {
            unblock();
        }
        Message routed = lease.nextRouted(now);
        if (routed != null) {
            return new Outgoing(routed);
        }
        Message ready = lease.nextDirect(now);
        return ready == null ? null : new Outgoing(ready, null, null, lease.way());
    }

    void close(boolean tellPeer) {
        closeMessage = tellPeer ? new CloseMessage.Due(timer.nanoTime() + CLOSE_TIMEOUT_NANOS, null) : NO_CLOSE;
        // Messages that found no room before are dropped now, so there may be room for the closing message.
        unblock();
    }

    boolean owesClose() {
        return closeMessage instanceof CloseMessage.Due;
    }

    @Nullable
    Outgoing nextOfClosed() {
        if (inbound.isPeerGone() && !acksBlocked && !acks.isEmpty()) {
            // An SDK with an end of its own repeats its last payload for seconds until it is acknowledged.
            Acknowledgement ack = acks.take(path.id(), ownMark, 0, timer.nanoTime());
            return new Outgoing(ack.toMessage(), null, ack, null);
        }
        if (payloadsBlocked || !(closeMessage instanceof CloseMessage.Due due)) {
            return null;
        }
        Message message = Objects.requireNonNullElseGet(due.message(), this::closeMessage);
        closeMessage = new CloseMessage.Offered(due.until(), message);
        return new Outgoing(message);
    }

    private Message closeMessage() {
        // If this end has never sent its capabilities, this message carries them. They may have been queued but not
        // sent. The peer needs them to tell a close from a half-close.
        Headers headers = outbound.hasSent() ? Headers.EMPTY : CAPABILITIES;
        return new Payload(
                        path.id(),
                        outbound.takeSequence(),
                        PayloadFlags.CIRCUIT_END | ownMark,
                        stamp(),
                        headers,
                        ByteString.emptyByteString())
                .toMessage();
    }

    private int stamp() {
        return (int) timer.epochMillis() & 0xffff;
    }

    void unblock() {
        timesUnblocked++;
        payloadsBlocked = false;
        acksBlocked = false;
        retryAt = SendBuffer.NEVER;
    }

    /** The number of times that the fabric has reported room. */
    int timesUnblocked() {
        return timesUnblocked;
    }

    /**
     * The fabric refused a message.
     *
     * @param unblockedBefore value of {@link #timesUnblocked} before the attempt. If it has changed, there is new room,
     *     so the message is offered again at once
     * @param retry whether to try again after a while without a report of room
     */
    void notTaken(Outgoing refused, int unblockedBefore, boolean retry) {
        if (refused.entry != null) {
            refused.message.content().release();
            outbound.giveBack(refused.entry);
            if (outbound.nextTimeout() == SendBuffer.NEVER) {
                path.expectNothing();
            }
        }
        if (refused.ack != null) {
            acks.giveBack(refused.ack);
        }
        if (closeMessage instanceof CloseMessage.Offered offered && refused.message.equals(offered.message())) {
            closeMessage = new CloseMessage.Due(offered.until(), offered.message());
        }
        if (timesUnblocked != unblockedBefore) {
            return;
        }
        if (refused.ack != null) {
            acksBlocked = true;
        } else {
            payloadsBlocked = true;
        }
        if (retry) {
            retryAt = timer.nanoTime() + RETRY_NANOS;
        }
    }

    long deadlineOfOpen() {
        return acksBlocked ? retryAt : Math.min(retryAt, acks.deadline());
    }

    long deadlineOfClosed() {
        return closeMessage instanceof CloseMessage.Due due ? Math.min(retryAt, due.until()) : SendBuffer.NEVER;
    }

    void onTime(long now) {
        if (closeMessage instanceof CloseMessage.Due due && now >= due.until()) {
            closeMessage = NO_CLOSE;
        }
        if (now >= retryAt) {
            unblock();
        }
    }
}
