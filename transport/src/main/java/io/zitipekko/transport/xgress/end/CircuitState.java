package io.zitipekko.transport.xgress.end;

import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.memory.Body;
import io.zitipekko.transport.text.GoDuration;
import io.zitipekko.transport.xgress.Acknowledgement;
import io.zitipekko.transport.xgress.CircuitControl;
import io.zitipekko.transport.xgress.CircuitId;
import io.zitipekko.transport.xgress.PathNotice;
import io.zitipekko.transport.xgress.Payload;
import io.zitipekko.transport.xgress.PayloadFlags;
import io.zitipekko.transport.xgress.XgressHeader;
import io.zitipekko.transport.xgress.XgressOptions;
import java.util.List;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * The rules of a circuit's end (protocol/04 section 3): how each event changes its {@link CircuitPhase}, its {@link SendDirection} and its
 * {@link LocalSide}, and when it closes. Calls no other object except the clock. Not thread-safe; {@link CircuitEnd} guards it.
 */
final class CircuitState {
    private static final Headers FIN = Headers.builder()
            .int32(XgressHeader.EDGE_FLAGS, PayloadFlags.EDGE_FIN)
            .build();

    private static final long WAITING_BYTES_LIMIT = 64L << 20;

    private static final long CAPABILITY_WAIT_NANOS = 1_000_000_000;
    // A local side that takes nothing of an ended circuit's data for so many close waits has gone. A paused player has
    // not.
    private static final int UNTAKEN_WAITS = 10;

    private final CircuitPath path;
    private final boolean initiator;
    private final XgressOptions options;
    private final String traceType;
    // Each end marks its messages. A message with our own mark has come back to us.
    private final int peerMark;
    private final CircuitTimer timer;
    private final SendBuffer outbound;
    private final Inbound inbound;
    private final SendMemory memory;
    private final AckBatch acks;
    private final CircuitOutput output;
    private final Hints hints = new Hints();
    private @Nullable DirectLease lease;

    private CircuitPhase phase = new CircuitPhase.AwaitingStart(SendBuffer.NEVER);
    private SendDirection sending = SendDirection.OPEN;
    private LocalSide local = LocalSide.READING;

    // Whether a message has arrived since heardAt was set. The next look at the clock sets it.
    private boolean heard;
    private long heardAt;

    CircuitState(CircuitEnd.Spec spec, CircuitPath path, CircuitTimer timer, int firstSequence) {
        this.path = path;
        this.initiator = spec.side() == CircuitEnd.Side.INITIATOR;
        this.options = spec.options();
        this.traceType = spec.traceType();
        int ownMark = initiator ? 0 : PayloadFlags.ORIGINATOR;
        this.peerMark = ownMark ^ PayloadFlags.ORIGINATOR;
        this.timer = timer;
        this.heardAt = timer.nanoTime();
        this.outbound = new SendBuffer(options, firstSequence);
        this.inbound = new Inbound(
                options.receiveBuffer(), firstSequence, spec.memory().part());
        this.memory = new SendMemory(outbound, spec.memory());
        this.acks = new AckBatch(options.ackDelay().toNanos(), options.receiveBuffer() / 8, timer.nanoTime());
        this.output = new CircuitOutput(path, ownMark, timer, outbound, inbound, acks);
    }

    DirectLease offerDirect(ByteString offer, String refusal) {
        lease = new DirectLease(path, initiator, outbound, timer, offer, refusal);
        return lease;
    }

    private Headers firstHeaders() {
        return lease == null ? CircuitOutput.CAPABILITIES : lease.withOffer(CircuitOutput.CAPABILITIES);
    }

    void start() {
        if (!(phase instanceof CircuitPhase.AwaitingStart)) {
            return;
        }
        if (initiator) {
            phase = new CircuitPhase.Open();
            outbound.addFirst(PayloadFlags.CIRCUIT_START, firstHeaders(), Body.EMPTY);
        } else {
            phase = new CircuitPhase.AwaitingStart(
                    timer.nanoTime() + options.circuitStartTimeout().toNanos());
        }
    }

    // ---- events from the fabric

    /** Whether a payload or an acknowledgement counts. It is then a sign of life of the way that it came. */
    private boolean hears(CircuitId circuit, int flags, boolean direct) {
        if (isClosed() || (flags & PayloadFlags.ORIGINATOR) != peerMark) {
            return false;
        }
        if (!direct) {
            path.heard(circuit);
        } else if (lease != null && lease.takesDirect()) {
            lease.heardDirectly();
        } else {
            return false;
        }
        heard = true;
        return true;
    }

    void onPayload(Payload payload, boolean direct) {
        if (!hears(payload.circuitId(), payload.flags(), direct)) {
            payload.content().release();
            return;
        }
        boolean gapBefore = inbound.hasGap();
        ReceiveBuffer.Outcome outcome = inbound.accept(payload, hints.wantsReadable());
        if (lease != null) {
            lease.received(
                    payload,
                    direct,
                    outcome == ReceiveBuffer.Outcome.IN_ORDER || outcome == ReceiveBuffer.Outcome.AHEAD);
        }
        if (outcome == ReceiveBuffer.Outcome.REFUSED) {
            acks.refused(inbound.storedCount());
            if (path.mayResume()
                    || direct
                    || payload.sequence() == inbound.buffer().expected()) {
                // Otherwise the sender would take a slow reader for a dead path, and miss the report of new room.
                acks.hurry();
            }
            return;
        }
        // The peer waits for neither the start nor a half-close.
        int flags = payload.flags() & ~(PayloadFlags.CIRCUIT_START | PayloadFlags.EOF);
        boolean plain = outcome == ReceiveBuffer.Outcome.IN_ORDER && flags == peerMark && !gapBefore;
        acks.add(payload.sequence(), payload.rttStamp(), payload.content().size(), !plain, timer.nanoTime());
        if (outcome == ReceiveBuffer.Outcome.DUPLICATE) {
            return;
        }
        if (payload.has(PayloadFlags.CIRCUIT_START) && !initiator && phase instanceof CircuitPhase.AwaitingStart) {
            openSending(payload);
        }
        if (payload.has(PayloadFlags.WRITE_FAILED)) {
            stopSending();
        }
        String wrong = inbound.advance();
        if (wrong != null) {
            close(protocol(wrong), true);
        } else if (inbound.isPeerGone()) {
            close(new CircuitClosed(CircuitClosed.Cause.FINISHED, "the other end closed the circuit"), false);
        }
    }

    private void openSending(Payload start) {
        phase = new CircuitPhase.Open();
        inbound.capabilities(start.capabilities().orElse(0));
        if (start.capabilities().isPresent()) {
            outbound.addFirst(0, firstHeaders(), Body.EMPTY);
        }
    }

    private void stopSending() {
        if (sending != SendDirection.ENDED) {
            sending = SendDirection.ENDED;
            outbound.clear();
            memory.count();
            hints.peerStopped();
        }
    }

    void onAcknowledgement(Acknowledgement ack, boolean direct) {
        if (PathNotice.isIn(ack.flags())) {
            PathNotice notice = PathNotice.in(ack.flags());
            if (direct) {
                if (notice == PathNotice.READY && lease != null) {
                    lease.onReady(ack.encodedSequences());
                }
            } else if (notice != null
                    && !isClosed()
                    && path.fabric() != null
                    && ack.circuitId().equals(path.id())) {
                onNotice(notice, ack.encodedSequences());
            }
            return;
        }
        if (!hears(ack.circuitId(), ack.flags(), direct)) {
            return;
        }
        long now = timer.nanoTime();
        outbound.remoteStored(ack.receiveBuffer());
        boolean progress = false;
        for (int sequence : ack.sequences()) {
            progress |= outbound.acknowledge(sequence, now);
        }
        if (progress) {
            memory.count();
            outbound.detectOvertaken();
            postponeClose(now);
        }
    }

    private void postponeClose(long now) {
        if (local instanceof LocalSide.Gone gone) {
            local = gone.waitingUntil(closeDeadline(now));
        }
    }

    private long closeDeadline(long now) {
        return now + options.maxCloseWait().toNanos() + path.waitNanos();
    }

    void onControl(CircuitControl control) {
        if (control.type() == CircuitControl.Type.TRACE_ROUTE_RESPONSE) {
            hints.control(control);
        } else {
            sendControl(control.afterHop().answer(traceType, ""));
        }
    }

    void sendControl(CircuitControl control) {
        if (!isClosed()) {
            output.queue(control);
        }
    }

    void unblock() {
        output.unblock();
    }

    // ---- losing and replacing the circuit

    private void onNotice(PathNotice notice, ByteString body) {
        switch (notice) {
            case HELLO -> {
                if (path.greeted()) {
                    acks.hurry();
                }
            }
            case MOVE -> path.move();
            case LEFT, HUNG_UP -> {
                if (isWorthResuming()) {
                    path.lose(
                            notice == PathNotice.LEFT ? PathCondition.LOST : PathCondition.HUNG_UP,
                            new CircuitClosed(CircuitClosed.Cause.LOCAL, "the other end has left the circuit"));
                }
            }
            case ENDED, ACCESS_LOST -> {
                path.endsWithCircuit(notice, lease != null, timer.nanoTime());
                if (body.equals(PathNotice.ABORTED)) {
                    path.abort(timer.nanoTime());
                }
                closeIfEnded(timer.nanoTime());
            }
            case NOTE, LEASE, READY, FELL_BACK, ROUTED -> {
                if (lease != null) {
                    lease.onNotice(notice, body);
                }
            }
        }
    }

    private boolean closeIfEnded(long now) {
        CircuitClosed how = path.leaveIfEnded(now);
        if (how != null) {
            close(how, false);
        }
        return how != null;
    }

    /** A host that has never heard from the dialer does not wait: that dial has probably failed. */
    private boolean isWorthResuming() {
        return phase instanceof CircuitPhase.Open
                && path.mayResume()
                && !(sending == SendDirection.ENDED && inbound.isEndReceived());
    }

    void unrouted(String reason) {
        CircuitClosed how = new CircuitClosed(CircuitClosed.Cause.UNROUTED, reason);
        if (isWorthResuming()) {
            path.lose(PathCondition.LOST, how);
        } else {
            close(how, false);
        }
    }

    boolean resume(CircuitId circuit, CircuitEnd.Fabric fabric) {
        if (isClosed() || !path.mayResume()) {
            return false;
        }
        long now = timer.nanoTime();
        path.replace(circuit, fabric, now);
        if (lease != null) {
            lease.newCircuit();
        }
        outbound.restart();
        // The last report of the reader's progress may have been lost.
        acks.hurry();
        unblock();
        postponeClose(now);
        return true;
    }

    // ---- events from the local side

    boolean isSendOpen() {
        return sending == SendDirection.OPEN;
    }

    void send(Body body, Headers payloadHeaders) {
        if (SendBuffer.counted(body) > 0 && (isClosed() || !memory.takeLong(body.size()))) {
            close(protocol("there is no memory for a payload of " + body.size() + " bytes"), true);
            return;
        }
        // The new body does not count: a single one may be longer than the limit.
        long waitedBefore = outbound.waitingBytes();
        if (!body.isEmpty()) {
            outbound.add(0, payloadHeaders, body);
            memory.count();
        }
        if (outbound.isExhausted()) {
            close(protocol("the circuit's sequence numbers are exhausted"), true);
        } else if (waitedBefore > WAITING_BYTES_LIMIT) {
            close(protocol("the local side keeps sending with " + waitedBefore + " bytes queued"), true);
        }
    }

    private static CircuitClosed protocol(String text) {
        return new CircuitClosed(CircuitClosed.Cause.PROTOCOL, text);
    }

    CircuitEnd.SendResult sendResult() {
        if (!isSendOpen()) {
            return CircuitEnd.SendResult.CLOSED;
        }
        if (!memory.isFull()) {
            return CircuitEnd.SendResult.OPEN;
        }
        hints.wantWritable();
        return CircuitEnd.SendResult.FULL;
    }

    void halfClose() {
        if (isSendOpen()) {
            sending = SendDirection.HALF_CLOSED;
            outbound.add(0, FIN, Body.EMPTY);
        }
    }

    void finish() {
        halfClose();
        sending = sending.atLeast(SendDirection.ENDING);
    }

    void localClosed() {
        leave(SendDirection.ENDING, null);
    }

    /** The end of the data is never sent. */
    void localFailed(String reason) {
        leave(SendDirection.END_QUEUED, reason);
    }

    private void leave(SendDirection next, @Nullable String failure) {
        if (local instanceof LocalSide.Gone) {
            return;
        }
        long now = timer.nanoTime();
        local = new LocalSide.Gone(now + CAPABILITY_WAIT_NANOS, closeDeadline(now), failure);
        sending = sending.atLeast(next);
        if (phase instanceof CircuitPhase.Closed closed) {
            dropUntaken(closed, "the local side has closed");
        } else {
            inbound.discard();
        }
    }

    @Nullable
    Delivery poll() {
        if (local instanceof LocalSide.Present present && present.refused() != null) {
            local = LocalSide.READING;
            return present.refused();
        }
        Delivery next = inbound.poll();
        if (next == null) {
            hints.wantReadable();
            acks.roomAgain();
        } else if (!(phase instanceof CircuitPhase.Closed closed)) {
            acks.stored(inbound.storedBytes(), inbound.storedCount());
        } else if (closed.untakenUntil() != SendBuffer.NEVER) {
            phase = new CircuitPhase.Closed(closed.how(), untakenUntil());
        }
        return next;
    }

    /** The local side refused the element that the last {@link #poll} returned. */
    void pollUndone(Delivery delivery) {
        if (local instanceof LocalSide.Present) {
            local = new LocalSide.Present(delivery);
        }
    }

    /** Whether the last poll changed something that the fabric must learn. */
    boolean hasNewsFromPoll() {
        return !isClosed() && (acks.isDue(timer.nanoTime()) || inbound.isEnded());
    }

    // ---- closing

    void close(CircuitClosed how, boolean tellPeer) {
        if (isClosed()) {
            return;
        }
        boolean present = local instanceof LocalSide.Present;
        // No timer may keep the circuit in memory for a local side that takes nothing any more.
        phase = new CircuitPhase.Closed(how, present ? untakenUntil() : SendBuffer.NEVER);
        output.close(tellPeer && path.carries());
        path.closed(how);
        if (sending != SendDirection.ENDED && present) {
            hints.peerStopped();
        }
        sending = SendDirection.ENDED;
        outbound.clear();
        memory.count();
        inbound.close(how);
    }

    private long untakenUntil() {
        return timer.nanoTime() + UNTAKEN_WAITS * options.maxCloseWait().toNanos();
    }

    private void dropUntaken(CircuitPhase.Closed closed, String reason) {
        inbound.dropUntaken(timedOut(reason));
        // The last element stays for a local side that comes late. No timer waits for it.
        phase = new CircuitPhase.Closed(closed.how(), SendBuffer.NEVER);
    }

    boolean isClosed() {
        return phase instanceof CircuitPhase.Closed;
    }

    /** Ends the sending direction. Closes the circuit when both directions have finished. */
    private void advanceEnd() {
        if (sending == SendDirection.ENDING) {
            queueEnd();
        }
        if (!sending.hasReached(SendDirection.END_QUEUED)) {
            return;
        }
        if (inbound.isEndReceived() && !acks.isEmpty()) {
            // Each end now waits only for the other's acknowledgement.
            acks.hurry();
        }
        if (outbound.isEmpty()) {
            sending = SendDirection.ENDED;
        }
        boolean receiving =
                local instanceof LocalSide.Present present && (!inbound.isEnded() || present.refused() != null);
        if (sending != SendDirection.ENDED || receiving) {
            return;
        }
        if (local instanceof LocalSide.Gone gone && gone.failure() != null) {
            path.abort(timer.nanoTime());
            close(new CircuitClosed(CircuitClosed.Cause.LOCAL, gone.failure()), false);
        } else if (acks.isEmpty()) {
            close(new CircuitClosed(CircuitClosed.Cause.FINISHED, "both directions have closed"), true);
        } else {
            acks.hurry();
        }
    }

    private void queueEnd() {
        Integer capabilities = inbound.peerCapabilities();
        if (capabilities == null && timer.nanoTime() < endBy()) {
            // The peer's capabilities are not known yet. A half-close can wait, because its FIN header is already on
            // its way. An end that has closed both directions waits a limited time and then sends CircuitEnd, which
            // every peer understands.
            return;
        }
        sending = SendDirection.END_QUEUED;
        boolean eof = capabilities != null && PayloadFlags.has(capabilities, PayloadFlags.CAPABILITY_EOF);
        // The second flag lets the peer tell a close from a half-close. It has no payload of its own: OpenZiti's SDKs
        // read an empty payload without an end as data, and fail to decrypt it.
        int noMoreTaken = local instanceof LocalSide.Gone && !inbound.isEndReceived() ? PayloadFlags.WRITE_FAILED : 0;
        outbound.add((eof ? PayloadFlags.EOF : PayloadFlags.CIRCUIT_END) | noMoreTaken, Headers.EMPTY, Body.EMPTY);
    }

    // ---- messages to the fabric

    CircuitOutput.@Nullable Outgoing nextOutgoing() {
        if (!isClosed()) {
            advanceEnd();
        }
        Message notice = path.takeNotice();
        if (notice != null) {
            return new CircuitOutput.Outgoing(notice);
        }
        if (!path.carries()) {
            return null;
        }
        if (isClosed()) {
            return output.nextOfClosed();
        }
        long now = timer.nanoTime();
        if (heard) {
            heard = false;
            heardAt = now;
        }
        return output.nextOfOpen(lease, phase instanceof CircuitPhase.Open, now);
    }

    int timesUnblocked() {
        return output.timesUnblocked();
    }

    /** See {@link CircuitOutput#notTaken}. */
    void notTaken(CircuitOutput.Outgoing refused, int unblockedBefore, boolean retry) {
        if (refused.entry() != null && lease != null) {
            lease.notSent(refused.entry(), refused.way() != null);
        }
        output.notTaken(refused, unblockedBefore, retry || isClosed());
    }

    /** @param sent whether all messages have been offered */
    Hints.@Nullable Update takeNews(boolean sent) {
        return hints.take(inbound.hasDeliveries(), memory.hasRoomAgain() || !isSendOpen(), closeToReport(sent));
    }

    /** @param sent whether all messages have been offered */
    List<Runnable> takeDirectCalls(boolean sent) {
        return lease == null ? List.of() : lease.takeCalls(sent, closeToReport(sent));
    }

    /** The fabric learns of the close only after the last message. */
    private @Nullable CircuitClosed closeToReport(boolean sent) {
        return sent && phase instanceof CircuitPhase.Closed closed && !output.owesClose() ? closed.how() : null;
    }

    // ---- time

    /** The next time to call {@link #onTime}. */
    long nextDeadline() {
        if (phase instanceof CircuitPhase.Closed closed) {
            boolean drops = inbound.hasDeliveries() && !options.keepsUntaken();
            return Math.min(drops ? closed.untakenUntil() : SendBuffer.NEVER, output.deadlineOfClosed());
        }
        long at = Math.min(path.nextDeadline(), Math.min(startBy(), closeBy()));
        if (!path.carries()) {
            return at;
        }
        at = Math.min(at, Math.min(output.deadlineOfOpen(), outbound.nextTimeout()));
        at = Math.min(at, lease == null ? SendBuffer.NEVER : lease.nextDeadline());
        return sending == SendDirection.ENDING ? Math.min(at, endBy()) : at;
    }

    private long startBy() {
        return phase instanceof CircuitPhase.AwaitingStart awaiting ? awaiting.deadline() : SendBuffer.NEVER;
    }

    private long endBy() {
        return local instanceof LocalSide.Gone gone ? gone.endBy() : SendBuffer.NEVER;
    }

    private long closeBy() {
        return local instanceof LocalSide.Gone gone ? gone.closeBy() : SendBuffer.NEVER;
    }

    void onTime(long now) {
        output.onTime(now);
        if (phase instanceof CircuitPhase.Closed closed) {
            if (now >= closed.untakenUntil() && !options.keepsUntaken()) {
                dropUntaken(
                        closed,
                        "the local side read none of the remaining data for "
                                + GoDuration.text(options.maxCloseWait().multipliedBy(UNTAKEN_WAITS)));
            }
            return;
        }
        if (closeIfEnded(now)) {
            return;
        }
        if (now >= startBy()) {
            close(
                    timedOut("the circuit start did not arrive within "
                            + GoDuration.text(options.circuitStartTimeout())),
                    true);
        } else if (local instanceof LocalSide.Gone gone && now >= gone.closeBy()) {
            close(
                    timedOut("the peer did not acknowledge the remaining data within "
                            + GoDuration.text(options.maxCloseWait())),
                    gone.failure() == null);
        } else if (path.carries()) {
            path.onTime(now);
            outbound.detectTimeouts(now);
        }
    }

    private static CircuitClosed timedOut(String text) {
        return new CircuitClosed(CircuitClosed.Cause.TIMED_OUT, text);
    }

    long undelivered() {
        return memory.undelivered();
    }

    long window() {
        return outbound.window().bytes();
    }

    EndStatus status() {
        CircuitEnd.Side side = initiator ? CircuitEnd.Side.INITIATOR : CircuitEnd.Side.TERMINATOR;
        return EndStatus.of(side, timer.nanoTime() - heardAt, outbound, inbound.buffer(), isClosed());
    }

    @Override
    public String toString() {
        SendWindow window = outbound.window();
        return "in flight " + window.inFlightBytes() + "/" + window.bytes() + ", waiting " + outbound.waitingBytes()
                + ", stored " + inbound.storedBytes() + ", rtt "
                + outbound.rtt().smoothed() / 1000 + " us"
                + (phase instanceof CircuitPhase.Closed closed ? ", " + closed.how() : "");
    }
}
