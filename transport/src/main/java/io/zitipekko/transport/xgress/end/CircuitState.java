package io.zitipekko.transport.xgress.end;

import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.memory.SharedMemory;
import io.zitipekko.transport.xgress.Acknowledgement;
import io.zitipekko.transport.xgress.CircuitControl;
import io.zitipekko.transport.xgress.CircuitId;
import io.zitipekko.transport.xgress.PathNotice;
import io.zitipekko.transport.xgress.Payload;
import io.zitipekko.transport.xgress.PayloadFlags;
import io.zitipekko.transport.xgress.XgressHeader;
import io.zitipekko.transport.xgress.XgressOptions;
import java.util.ArrayDeque;
import java.util.List;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * The state and the rules of a circuit's end (protocol/04 section 3): the effect of each event, the next message to
 * send, the next calls to the ports, and the next deadline. Calls no other object except the clock. Not thread-safe;
 * {@link CircuitEnd} guards it. The class is long because the end of a direction depends on everything else here.
 */
final class CircuitState {
    /** A message on its way to the fabric, with the entry or acknowledgement to restore when the fabric has no room. */
    record Outgoing(
            Message message,
            SendBuffer.@Nullable Entry entry,
            @Nullable Acknowledgement ack,
            DirectEnd.@Nullable Way way) {
        Outgoing(Message message, SendBuffer.@Nullable Entry entry, @Nullable Acknowledgement ack) {
            this(message, entry, ack, null);
        }
    }

    private static final Headers CAPABILITIES = Headers.builder()
            .bytes(XgressHeader.CAPABILITIES, new byte[] {0, 0, 1, 0})
            .build();
    private static final Headers FIN = Headers.builder()
            .int32(XgressHeader.EDGE_FLAGS, PayloadFlags.EDGE_FIN)
            .build();
    private static final ByteString NO_BODY = ByteString.emptyByteString();
    // A small amount of data is kept waiting, so that each acknowledgement releases some of it at once.
    private static final int WAITING_BYTES_HIGH = 128 << 10;
    private static final int WAITING_BYTES_LOW = 64 << 10;
    private static final int WAITING_COUNT_HIGH = 256;
    private static final int WAITING_COUNT_LOW = 128;
    private static final long WAITING_BYTES_LIMIT = 64L << 20;

    private static final int MAX_CONTROLS = 16;
    private static final long RETRY_NANOS = 20_000_000;
    private static final long CAPABILITY_WAIT_NANOS = 1_000_000_000;
    // Longest time that the closing message waits for room in the fabric. The controller learns of the end only
    // afterwards.
    private static final long CLOSE_MESSAGE_WAIT_NANOS = 200_000_000;
    // A local side that takes nothing of an ended circuit's data for so many close waits has gone. A paused player has
    // not.
    private static final int UNTAKEN_WAITS = 10;

    private final CircuitPath path;
    private final boolean initiator;
    private final XgressOptions options;
    private final String traceType;
    // Each end marks its messages. A message with our own mark has come back to us.
    private final int ownMark;
    private final int peerMark;
    private final CircuitTimer timer;
    private final SendBuffer outbound;
    private final Inbound inbound;
    private final CircuitMemory.Part longPayloads;
    private final SharedMemory unacknowledged;
    private final AckBatch acks;
    private final Hints hints = new Hints();
    private final ArrayDeque<CircuitControl> controls = new ArrayDeque<>();

    private @Nullable DirectLease lease;
    private long counted;
    private long longBytes;
    private boolean started;
    // The terminator sends nothing before the initiator's first payload has arrived.
    private boolean sendingOpen;
    private boolean finQueued;
    private boolean endWanted;
    private boolean endQueued;
    private boolean sendClosed;
    private boolean localGone;
    private @Nullable String localFailure;
    private @Nullable CircuitClosed closed;
    private boolean closeMessageDue;
    private @Nullable Message closeMessage;
    private boolean payloadsBlocked;
    private boolean acksBlocked;
    private int timesUnblocked;
    private @Nullable Delivery undone;

    // Whether a message has arrived since heardAt was set. The next look at the clock sets it.
    private boolean heard;
    private long heardAt;
    private long retryAt = SendBuffer.NEVER;
    private long startBy = SendBuffer.NEVER;
    private long endBy = SendBuffer.NEVER;
    private long closeBy = SendBuffer.NEVER;
    private long closeMessageBy = SendBuffer.NEVER;

    CircuitState(CircuitEnd.Spec spec, CircuitPath path, CircuitTimer timer, int firstSequence) {
        this.path = path;
        this.initiator = spec.side() == CircuitEnd.Side.INITIATOR;
        this.options = spec.options();
        this.traceType = spec.traceType();
        this.ownMark = initiator ? 0 : PayloadFlags.ORIGINATOR;
        this.peerMark = ownMark ^ PayloadFlags.ORIGINATOR;
        this.timer = timer;
        this.heardAt = timer.nanoTime();
        this.outbound = new SendBuffer(options, firstSequence);
        this.inbound = new Inbound(
                options.receiveBuffer(), firstSequence, spec.memory().part());
        this.unacknowledged = spec.memory().shared();
        this.longPayloads = spec.memory().part();
        this.acks = new AckBatch(options.ackDelay().toNanos(), options.receiveBuffer() / 8, timer.nanoTime());
    }

    DirectLease offerDirect(ByteString offer, String refusal) {
        lease = new DirectLease(path, initiator, outbound, timer, offer, refusal);
        return lease;
    }

    private Headers firstHeaders() {
        return lease == null ? CAPABILITIES : lease.withOffer(CAPABILITIES);
    }

    void start() {
        if (started) {
            throw new IllegalStateException("circuit end " + path.id() + " was already started");
        }
        started = true;
        if (closed != null || sendingOpen) {
            return;
        }
        if (initiator) {
            sendingOpen = true;
            outbound.addFirst(PayloadFlags.CIRCUIT_START, firstHeaders(), NO_BODY);
        } else {
            startBy = timer.nanoTime() + options.circuitStartTimeout().toNanos();
        }
    }

    // ---- events from the fabric

    /** Whether a payload or an acknowledgement counts. It is then a sign of life of the way that it came. */
    private boolean hears(CircuitId circuit, int flags, boolean direct) {
        if (closed != null || (flags & PayloadFlags.ORIGINATOR) != peerMark) {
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
        acks.add(payload.sequence(), payload.rttStamp(), payload.body().size(), !plain, timer.nanoTime());
        if (outcome == ReceiveBuffer.Outcome.DUPLICATE) {
            return;
        }
        if (payload.has(PayloadFlags.CIRCUIT_START) && !initiator && !sendingOpen) {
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
        sendingOpen = true;
        startBy = SendBuffer.NEVER;
        inbound.capabilities(start.capabilities().orElse(0));
        if (start.capabilities().isPresent()) {
            outbound.addFirst(0, firstHeaders(), NO_BODY);
        }
    }

    private void stopSending() {
        if (!sendClosed) {
            sendClosed = true;
            outbound.clear();
            countSentData();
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
                    && closed == null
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
            countSentData();
            outbound.detectOvertaken();
            if (localGone) {
                closeBy = closeDeadline(now);
            }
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
        if (closed == null && controls.size() < MAX_CONTROLS) {
            controls.add(control);
        }
    }

    void unblock() {
        timesUnblocked++;
        payloadsBlocked = false;
        acksBlocked = false;
        retryAt = SendBuffer.NEVER;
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
        return closed == null && path.mayResume() && sendingOpen && !(sendClosed && inbound.isEndReceived());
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
        if (closed != null || !path.mayResume()) {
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
        if (localGone) {
            closeBy = closeDeadline(now);
        }
        return true;
    }

    // ---- events from the local side

    boolean isSendOpen() {
        return closed == null && !sendClosed && !endWanted && !finQueued;
    }

    void send(ByteString body, Headers payloadHeaders) {
        if (SendBuffer.counted(body) > 0) {
            if (closed != null || !longPayloads.take(body.size(), true)) {
                close(protocol("there is no memory for a payload of " + body.size() + " bytes"), true);
                return;
            }
            longBytes += body.size();
        }
        // The new body does not count: a single one may be longer than the limit.
        long waitedBefore = outbound.waitingBytes();
        if (!body.isEmpty()) {
            outbound.add(0, payloadHeaders, body);
            countSentData();
        }
        if (outbound.isExhausted()) {
            close(protocol("the circuit's sequence numbers are exhausted"), true);
        } else if (waitedBefore > WAITING_BYTES_LIMIT) {
            close(protocol("the local side keeps sending with " + waitedBefore + " bytes queued"), true);
        }
    }

    private void countSentData() {
        // Long payloads have taken their memory already.
        long held = outbound.longBytes();
        unacknowledged.add(undelivered() - held - counted);
        counted = undelivered() - held;
        outbound.othersHold(unacknowledged.taken() - counted);
        if (held != longBytes) {
            longPayloads.give(longBytes - held);
            longBytes = held;
        }
    }

    private static CircuitClosed protocol(String text) {
        return new CircuitClosed(CircuitClosed.Cause.PROTOCOL, text);
    }

    CircuitEnd.SendResult sendResult() {
        if (!isSendOpen()) {
            return CircuitEnd.SendResult.CLOSED;
        }
        if (outbound.waitingBytes() < WAITING_BYTES_HIGH
                && outbound.waitingCount() < WAITING_COUNT_HIGH
                && hasMemory()) {
            return CircuitEnd.SendResult.OPEN;
        }
        hints.wantWritable();
        return CircuitEnd.SendResult.FULL;
    }

    /** Each slow reader would otherwise keep a whole window in this end's heap. */
    private boolean hasMemory() {
        return counted < unacknowledged.share();
    }

    void halfClose() {
        if (isSendOpen()) {
            finQueued = true;
            outbound.add(0, FIN, NO_BODY);
        }
    }

    void finish() {
        halfClose();
        endWanted = true;
    }

    void localClosed() {
        if (localGone) {
            return;
        }
        localGone = true;
        endWanted = true;
        endBy = timer.nanoTime() + CAPABILITY_WAIT_NANOS;
        if (closed == null) {
            undone = null;
            inbound.discard();
            closeBy = closeDeadline(timer.nanoTime());
        } else {
            dropUntaken("the local side has closed");
        }
    }

    void localFailed(String reason) {
        if (!localGone) {
            localClosed();
            localFailure = reason;
            // Without this mark, the end of the data would be sent.
            endQueued = true;
        }
    }

    @Nullable
    Delivery poll() {
        Delivery next = undone;
        if (next != null) {
            undone = null;
            return next;
        }
        next = inbound.poll();
        if (next == null) {
            hints.wantReadable();
            acks.roomAgain();
        } else if (closed == null) {
            acks.stored(inbound.storedBytes(), inbound.storedCount());
        } else if (closeBy != SendBuffer.NEVER) {
            closeBy = untakenUntil();
        }
        return next;
    }

    /** The local side refused the element that the last {@link #poll} returned. */
    void pollUndone(Delivery delivery) {
        if (!localGone) {
            undone = delivery;
        }
    }

    /** Whether the last poll changed something that the fabric must learn. */
    boolean hasNewsFromPoll() {
        return closed == null && (acks.isDue(timer.nanoTime()) || inbound.isEnded());
    }

    // ---- closing

    void close(CircuitClosed how, boolean tellPeer) {
        if (closed != null) {
            return;
        }
        closed = how;
        closeMessageDue = tellPeer && path.carries();
        path.closed(how);
        // Messages that found no room before are dropped now, so there may be room for the closing message.
        unblock();
        closeMessageBy = timer.nanoTime() + CLOSE_MESSAGE_WAIT_NANOS;
        if (!sendClosed) {
            sendClosed = true;
            if (!localGone) {
                hints.peerStopped();
            }
        }
        outbound.clear();
        countSentData();
        inbound.close(how);
        // No timer may keep the circuit in memory for a local side that takes nothing any more.
        closeBy = localGone ? SendBuffer.NEVER : untakenUntil();
    }

    private long untakenUntil() {
        return timer.nanoTime() + UNTAKEN_WAITS * options.maxCloseWait().toNanos();
    }

    private void dropUntaken(String reason) {
        inbound.dropUntaken(timedOut(reason));
        // The last element stays for a local side that comes late. No timer waits for it.
        closeBy = SendBuffer.NEVER;
    }

    boolean isClosed() {
        return closed != null;
    }

    /** Ends the sending direction. Closes the circuit when both directions have finished. */
    private void advanceEnd() {
        if (endWanted && !endQueued && !sendClosed) {
            queueEnd();
        }
        if (endQueued && inbound.isEndReceived() && !acks.isEmpty()) {
            // Each end now waits only for the other's acknowledgement.
            acks.hurry();
        }
        if (endQueued && outbound.isEmpty()) {
            sendClosed = true;
        }
        boolean receivingClosed = localGone || (inbound.isEnded() && undone == null);
        if (!sendClosed || !receivingClosed) {
            return;
        }
        if (localFailure != null) {
            close(new CircuitClosed(CircuitClosed.Cause.LOCAL, localFailure), false);
        } else if (acks.isEmpty()) {
            close(new CircuitClosed(CircuitClosed.Cause.FINISHED, "both directions have closed"), true);
        } else {
            acks.hurry();
        }
    }

    private void queueEnd() {
        Integer capabilities = inbound.peerCapabilities();
        if (capabilities == null && timer.nanoTime() < endBy) {
            // The peer's capabilities are not known yet. A half-close can wait, because its FIN header is already on
            // its way. An end that has closed both directions waits a limited time and then sends CircuitEnd, which
            // every peer understands.
            return;
        }
        endQueued = true;
        boolean eof = capabilities != null && PayloadFlags.has(capabilities, PayloadFlags.CAPABILITY_EOF);
        // The second flag lets the peer tell a close from a half-close. It has no payload of its own: OpenZiti's SDKs
        // read an empty payload without an end as data, and fail to decrypt it.
        int noMoreTaken = localGone && !inbound.isEndReceived() ? PayloadFlags.WRITE_FAILED : 0;
        outbound.add((eof ? PayloadFlags.EOF : PayloadFlags.CIRCUIT_END) | noMoreTaken, Headers.EMPTY, NO_BODY);
    }

    // ---- messages to the fabric

    @Nullable
    Outgoing nextOutgoing() {
        if (closed == null) {
            advanceEnd();
        }
        PathNotice notice = path.takeNotice();
        if (notice != null) {
            return new Outgoing(notice.toMessage(path.id(), initiator), null, null);
        }
        if (!path.carries()) {
            return null;
        }
        if (closed != null) {
            return nextOfClosed();
        }
        long now = timer.nanoTime();
        if (heard) {
            heard = false;
            heardAt = now;
        }
        Outgoing ofLease = lease == null ? null : nextOf(lease, now);
        if (ofLease != null) {
            return ofLease;
        }
        if (!acksBlocked && acks.isDue(now)) {
            DirectEnd.Way way = lease == null ? null : lease.wayOfAcks();
            Acknowledgement ack = acks.take(idOn(way), ownMark, inbound.storedBytes(), now);
            return new Outgoing(ack.toMessage(), null, ack, way);
        }
        if (payloadsBlocked) {
            return null;
        }
        CircuitControl control = controls.poll();
        if (control != null) {
            return new Outgoing(control.toMessage(), null, null);
        }
        SendBuffer.Entry entry = sendingOpen ? outbound.next(now) : null;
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
        Payload payload = new Payload(idOn(way), entry.sequence(), flags, stamp(), entry.headers, entry.body);
        return new Outgoing(payload.toMessage(), entry, null, way);
    }

    private CircuitId idOn(DirectEnd.@Nullable Way way) {
        return lease == null ? path.id() : lease.idOn(way);
    }

    private @Nullable Outgoing nextOf(DirectLease direct, long now) {
        if (direct.choose(now)) {
            unblock();
        }
        Message routed = direct.nextRouted(now);
        if (routed != null) {
            return new Outgoing(routed, null, null);
        }
        Message ready = direct.nextDirect(now);
        return ready == null ? null : new Outgoing(ready, null, null, direct.way());
    }

    private @Nullable Outgoing nextOfClosed() {
        if (inbound.isPeerGone() && !acksBlocked && !acks.isEmpty()) {
            // An SDK with an end of its own repeats its last payload for seconds until it is acknowledged.
            Acknowledgement ack = acks.take(path.id(), ownMark, 0, timer.nanoTime());
            return new Outgoing(ack.toMessage(), null, ack);
        }
        if (!closeMessageDue || payloadsBlocked) {
            return null;
        }
        closeMessageDue = false;
        if (closeMessage == null) {
            closeMessage = closeMessage();
        }
        return new Outgoing(closeMessage, null, null);
    }

    private Message closeMessage() {
        int flags = PayloadFlags.CIRCUIT_END | ownMark;
        // If this end has never sent its capabilities, this message carries them. They may have been queued but not
        // sent. The peer needs them to tell a close from a half-close.
        Headers headers = outbound.hasSent() ? Headers.EMPTY : CAPABILITIES;
        return new Payload(path.id(), outbound.takeSequence(), flags, stamp(), headers, NO_BODY).toMessage();
    }

    private int stamp() {
        return (int) timer.epochMillis() & 0xffff;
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
            if (lease != null) {
                lease.notSent(refused.entry, refused.way != null);
            }
            outbound.giveBack(refused.entry);
            if (outbound.nextTimeout() == SendBuffer.NEVER) {
                path.expectNothing();
            }
        }
        if (refused.ack != null) {
            acks.giveBack(refused.ack);
        }
        closeMessageDue |= refused.message == closeMessage;
        if (timesUnblocked != unblockedBefore) {
            return;
        }
        if (refused.ack != null) {
            acksBlocked = true;
        } else {
            payloadsBlocked = true;
        }
        if (retry || closed != null) {
            retryAt = timer.nanoTime() + RETRY_NANOS;
        }
    }

    /** @param sent whether all messages have been offered. The fabric learns of the close only then */
    Hints.@Nullable Update takeNews(boolean sent) {
        boolean roomy = outbound.waitingBytes() < WAITING_BYTES_LOW
                && outbound.waitingCount() < WAITING_COUNT_LOW
                && hasMemory();
        return hints.take(inbound.hasDeliveries(), roomy || !isSendOpen(), sent && !closeMessageDue ? closed : null);
    }

    /** @param sent as for {@link #takeNews} */
    List<Runnable> takeDirectCalls(boolean sent) {
        return lease == null ? List.of() : lease.takeCalls(sent, sent && !closeMessageDue ? closed : null);
    }

    // ---- time

    /** The next time to call {@link #onTime}. */
    long nextDeadline() {
        if (closed != null) {
            long untaken = inbound.hasDeliveries() && !options.keepsUntaken() ? closeBy : SendBuffer.NEVER;
            return closeMessageDue ? Math.min(untaken, Math.min(retryAt, closeMessageBy)) : untaken;
        }
        if (!path.carries()) {
            return Math.min(path.nextDeadline(), Math.min(startBy, closeBy));
        }
        long at = Math.min(Math.min(retryAt, startBy), Math.min(closeBy, outbound.nextTimeout()));
        at = Math.min(at, Math.min(path.nextDeadline(), lease == null ? SendBuffer.NEVER : lease.nextDeadline()));
        if (endWanted && !endQueued && !sendClosed) {
            at = Math.min(at, endBy);
        }
        return acksBlocked ? at : Math.min(at, acks.deadline());
    }

    void onTime(long now) {
        if (closed != null) {
            closeMessageDue &= now < closeMessageBy;
            if (now >= retryAt) {
                unblock();
            }
            if (now >= closeBy && !options.keepsUntaken()) {
                dropUntaken("the local side read none of the remaining data for "
                        + options.maxCloseWait().multipliedBy(UNTAKEN_WAITS));
            }
            return;
        }
        if (now >= retryAt) {
            unblock();
        }
        if (closeIfEnded(now)) {
            return;
        }
        if (now >= startBy) {
            close(timedOut("the circuit start did not arrive within " + options.circuitStartTimeout()), true);
        } else if (now >= closeBy) {
            boolean failed = localFailure != null;
            close(
                    timedOut("the peer did not acknowledge the remaining data within " + options.maxCloseWait()),
                    !failed);
        } else if (path.carries()) {
            path.onTime(now);
            outbound.detectTimeouts(now);
        }
    }

    private static CircuitClosed timedOut(String text) {
        return new CircuitClosed(CircuitClosed.Cause.TIMED_OUT, text);
    }

    long undelivered() {
        return outbound.waitingBytes() + outbound.window().inFlightBytes();
    }

    EndStatus status() {
        CircuitEnd.Side side = initiator ? CircuitEnd.Side.INITIATOR : CircuitEnd.Side.TERMINATOR;
        return EndStatus.of(side, timer.nanoTime() - heardAt, outbound, inbound.buffer(), closed != null);
    }

    @Override
    public String toString() {
        SendWindow window = outbound.window();
        return "in flight " + window.inFlightBytes() + "/" + window.bytes() + ", waiting " + outbound.waitingBytes()
                + ", stored " + inbound.storedBytes() + ", rtt "
                + outbound.rtt().smoothed() / 1000 + " us"
                + (closed == null ? "" : ", " + closed);
    }
}
