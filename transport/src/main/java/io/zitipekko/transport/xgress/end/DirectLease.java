package io.zitipekko.transport.xgress.end;

import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.xgress.CircuitId;
import io.zitipekko.transport.xgress.PathNotice;
import io.zitipekko.transport.xgress.Payload;
import io.zitipekko.transport.xgress.XgressHeader;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether an end's payloads take its direct path (protocol/02 section 20). A router ends access by dropping a
 * circuit, and may be unable to tell both ends. So an end sends the time through the circuit, and uses the direct path only
 * until {@link PathNotice#LEASE_TIME} after a time that has come back the same way. Not thread-safe.
 */
final class DirectLease {
    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1000 * MILLI;
    private static final long PAST = Long.MIN_VALUE;
    private static final long NEVER = SendBuffer.NEVER;

    private static final long LEASE = PathNotice.LEASE_TIME.toNanos();
    private static final long RENEW_EVERY = 500 * MILLI;
    /** The other end drops a payload that arrives after its lease, so the last one leaves this much earlier. */
    private static final long MARGIN = 250 * MILLI;

    private static final long WANTED_AFTER = SECOND;
    /** One short request and its response, with the header and the end of each direction, stay below this. */
    private static final int WANTED_AFTER_PAYLOADS = 8;

    // Each payload pays for some time of renewals. So a connection with a rare keepalive causes none.
    private static final long PAID_BY_PAYLOAD = 2 * SECOND;
    private static final long PAID_TO_START = 3 * SECOND;
    private static final long PAID_AT_MOST = 15 * SECOND;

    private static final long LEAST_PATIENCE = 300 * MILLI;
    private static final long PATIENCE_WITH_QUEUES = 700 * MILLI;
    private static final long LONGEST_PAUSE = 300 * SECOND;
    private static final long FORGIVEN_AFTER = 60 * SECOND;

    private static final long REPORT_BYTES = 4 << 20;
    private static final int MAX_NOTES = 8;

    private final CircuitPath path;
    private final boolean initiator;
    private final SendBuffer outbound;
    private final CircuitTimer timer;
    private final ByteString offer;
    private final long origin;
    private final ArrayDeque<ByteString> notesOut = new ArrayDeque<>(0);
    private final List<ByteString> notesIn = new ArrayList<>();

    private String refusal;
    private @Nullable ByteString peerOffer;
    private @Nullable CircuitId name;
    private DirectEnd.@Nullable Listener listener;
    private DirectEnd.@Nullable Way way;
    private long wantedAt = NEVER;
    private int payloadsUntilWanted = WANTED_AFTER_PAYLOADS;
    private boolean wantedTold;

    private int unpaidPayloads;
    private long paidUntil = PAST;
    private long renewAt = NEVER;
    private long lastStamp;
    private long echoDue;
    private boolean askDue;
    private boolean readyDue;
    private long leaseUntil = PAST;
    private long peerLeaseUntil = PAST;
    private long routedTrip = NEVER;

    private DirectEnd.@Nullable Way sendingOn;
    private boolean acksDirect;
    private long stalledAt = NEVER;
    private long suspectedAt = NEVER;
    private long pause;
    private long pausedUntil = PAST;
    private boolean fellBackDue;
    private boolean peerFellBack;
    private boolean doubtDue;

    private long directBytes;
    private long routedBytes;
    private long unreportedSent;
    private long unreportedReceived;
    private boolean reportDue;
    private CircuitEnd.@Nullable Fabric lastRouter;

    /** @param refusal empty if the network allows a direct path */
    DirectLease(
            CircuitPath path,
            boolean initiator,
            SendBuffer outbound,
            CircuitTimer timer,
            ByteString offer,
            String refusal) {
        this.path = path;
        this.initiator = initiator;
        this.outbound = outbound;
        this.timer = timer;
        this.offer = offer;
        this.refusal = refusal;
        this.origin = timer.nanoTime() - MILLI;
    }

    // ---- the offers

    /** The headers of this end's first payload. A host only answers an offer, so that other SDKs never see one. */
    Headers withOffer(Headers first) {
        boolean offers = refusal.isEmpty() && (initiator || peerOffer != null && !peerOffer.isEmpty());
        return offers
                ? first.toBuilder().bytes(XgressHeader.DIRECT, offer.toArray()).build()
                : first;
    }

    void follow(@Nullable CircuitId verifiedAs, DirectEnd.Listener told) {
        name = verifiedAs;
        listener = told;
        payloadsUntilWanted = WANTED_AFTER_PAYLOADS;
        paidUntil = PAST;
        if (verifiedAs != null && refusal.isEmpty()) {
            wantedAt = timer.nanoTime() + WANTED_AFTER;
        }
    }

    void refuse(String reason) {
        refusal = refusal.isEmpty() ? reason : refusal;
        use(null);
    }

    void use(DirectEnd.@Nullable Way next) {
        way = refusal.isEmpty() && name != null ? next : null;
        peerLeaseUntil = PAST;
        pausedUntil = PAST;
        peerFellBack = false;
        acksDirect = false;
        long now = timer.nanoTime();
        renewAt = way != null && now < paidUntil ? now : NEVER;
    }

    /** The end has another circuit, which has yet to prove itself. */
    void newCircuit() {
        leaseUntil = PAST;
        routedTrip = NEVER;
        echoDue = 0;
        acksDirect = false;
    }

    void sendNote(ByteString body) {
        if (name != null && refusal.isEmpty() && notesOut.size() < MAX_NOTES) {
            notesOut.add(body);
        }
    }

    // ---- what arrives

    /** Whether a message of the direct path counts. */
    boolean takesDirect() {
        return way != null && path.carries() && timer.nanoTime() < leaseUntil;
    }

    /** @param fresh whether it was stored for the first time */
    void received(Payload payload, boolean direct, boolean fresh) {
        acksDirect = direct;
        if (peerOffer == null && payload.payloadHeaders().has(XgressHeader.CAPABILITIES)) {
            peerOffer = ByteString.fromArrayUnsafe(
                    payload.payloadHeaders().bytes(XgressHeader.DIRECT).orElse(new byte[0]));
        }
        if (fresh) {
            int size = payload.body().size();
            count(size, direct);
            unreportedReceived += direct ? size : 0;
        }
    }

    void heardDirectly() {
        stalledAt = NEVER;
    }

    void onReady(ByteString body) {
        if (way != null && body.size() == Integer.BYTES) {
            peerFellBack = false;
            long left = Math.min(LEASE, body.asByteBuffer().getInt() * MILLI);
            peerLeaseUntil = timer.nanoTime() + left - MARGIN - way.roundTripNanos();
        }
    }

    /** A notice that has come through the routers. */
    void onNotice(PathNotice notice, ByteString body) {
        switch (notice) {
            case NOTE -> {
                if (refusal.isEmpty() && notesIn.size() < MAX_NOTES) {
                    notesIn.add(body.compact());
                }
            }
            case LEASE -> {
                if (body.size() == 2 * Long.BYTES) {
                    ByteBuffer in = body.asByteBuffer();
                    onLease(in.getLong(), in.getLong());
                }
            }
            case FELL_BACK -> {
                peerFellBack = true;
                doubtDue = true;
                peerLeaseUntil = PAST;
                acksDirect = false;
            }
            case ROUTED ->
                refuse(
                        "the network or the service has refused direct paths while it was open (a new connection asks again)");
            default -> {
                // The other notices concern the circuit.
            }
        }
    }

    private void onLease(long stamp, long echo) {
        path.heard(path.id());
        payloadsUntilWanted = 0;
        reportDue = true;
        if (stamp != 0 && refusal.isEmpty()) {
            echoDue = stamp;
            // Only a first request gets one in return. Otherwise the ends would ask each other forever.
            askDue |= echo == 0;
        }
        if (echo > 0 && echo <= lastStamp && origin + echo + LEASE > leaseUntil) {
            leaseUntil = origin + echo + LEASE;
            routedTrip = Math.min(routedTrip, timer.nanoTime() - origin - echo);
            readyDue = true;
        }
    }

    // ---- what leaves

    /**
     * Chooses the way of the next payloads. Call it before each message, while the circuit carries.
     *
     * @return whether the way has changed
     */
    boolean choose(long now) {
        if (now >= wantedAt) {
            wantedAt = NEVER;
            payloadsUntilWanted = 0;
        }
        if (unpaidPayloads > 0) {
            paidUntil = Math.min(now + PAID_AT_MOST, Math.max(now, paidUntil) + unpaidPayloads * PAID_BY_PAYLOAD);
            unpaidPayloads = 0;
            if (renewAt == NEVER && way != null && paidUntil - now >= PAID_TO_START) {
                renewAt = now;
            }
        }
        if (now >= stalledAt) {
            judgeSilence(now);
        }
        DirectEnd.Way chosen = isDirect(now) ? way : null;
        if (chosen == sendingOn) {
            return false;
        }
        sendingOn = chosen;
        stalledAt = NEVER;
        // Payloads that are overtaken on the old way would count as lost, and the old round trip would mislead the
        // window.
        outbound.rtt().assume(chosen != null ? chosen.roundTripNanos() : routedTrip == NEVER ? 0 : routedTrip, now);
        outbound.restart();
        return true;
    }

    private boolean isDirect(long now) {
        return way != null && now < leaseUntil && now < peerLeaseUntil && now >= pausedUntil && !isSlower(way);
    }

    private boolean isSlower(DirectEnd.Way direct) {
        return routedTrip != NEVER && direct.roundTripNanos() > routedTrip + routedTrip / 4 + 10 * MILLI;
    }

    /**
     * After a pause of this process, such as a GC, the answer may wait unread in the socket. So the second half of the
     * patience begins only when this end has noticed that the first is over. If it notices late, it did not listen
     * during the first half either, and makes up for that.
     */
    private void judgeSilence(long now) {
        long late = now - stalledAt;
        stalledAt = NEVER;
        if (way == null || outbound.isEmpty()) {
            return;
        }
        long half = patience(way) / 2;
        long heardAt = now - way.quietNanos();
        if (now < heardAt + half) {
            // The path works, and this connection only waits for its turn.
            stalledAt = heardAt + half;
            return;
        }
        if (suspectedAt == NEVER || heardAt >= suspectedAt) {
            suspectedAt = now;
            stalledAt = now + half + Math.min(half, late);
            return;
        }
        // A path that stalls again and again costs more than it gains, so each pause is longer.
        pause = pause == 0 || now - pausedUntil > FORGIVEN_AFTER ? SECOND : Math.min(LONGEST_PAUSE, 2 * pause);
        pausedUntil = now + pause;
        peerLeaseUntil = PAST;
        acksDirect = false;
        fellBackDue = true;
        doubtDue = true;
    }

    private long patience(DirectEnd.Way direct) {
        long withQueues = Math.min(PATIENCE_WITH_QUEUES, 3 * outbound.rtt().smoothed());
        return Math.max(LEAST_PATIENCE + 2 * direct.roundTripNanos(), withQueues);
    }

    /** The next notice for the routers. */
    @Nullable
    Message nextRouted(long now) {
        if (fellBackDue) {
            fellBackDue = false;
            return PathNotice.FELL_BACK.toMessage(path.id(), initiator);
        }
        ByteString note = notesOut.poll();
        if (note != null) {
            return PathNotice.NOTE.toMessage(path.id(), initiator, note);
        }
        if (now < renewAt && !askDue && echoDue == 0) {
            return null;
        }
        long stamp = now >= renewAt || askDue ? ask(now) : 0;
        long echo = echoDue;
        echoDue = 0;
        if (stamp == 0 && echo == 0) {
            return null;
        }
        ByteBuffer body = ByteBuffer.allocate(2 * Long.BYTES).putLong(stamp).putLong(echo);
        return PathNotice.LEASE.toMessage(path.id(), initiator, ByteString.fromArrayUnsafe(body.array()));
    }

    /** The time to send, or 0 if this end asks for no lease now. */
    private long ask(long now) {
        // An end that answers waits a little longer than the one that asks, so that one exchange serves both.
        long next = now + RENEW_EVERY + (askDue ? RENEW_EVERY / 5 : 0);
        askDue = false;
        reportDue = true;
        renewAt = way != null && now < paidUntil ? Math.max(next, pausedUntil) : NEVER;
        if (way == null || now < pausedUntil || !way.mayAsk(sendingOn != null)) {
            return 0;
        }
        doubtDue |= sendingOn == null;
        lastStamp = now - origin;
        return lastStamp;
    }

    /** The next notice for {@link #way}. */
    @Nullable
    Message nextDirect(long now) {
        if (!readyDue) {
            return null;
        }
        readyDue = false;
        if (way == null || now >= leaseUntil || now < pausedUntil) {
            return null;
        }
        ByteBuffer body = ByteBuffer.allocate(Integer.BYTES).putInt((int) ((leaseUntil - now) / MILLI));
        return PathNotice.READY.toMessage(idOn(way), initiator, ByteString.fromArrayUnsafe(body.array()));
    }

    DirectEnd.@Nullable Way way() {
        return way;
    }

    /** Null for the routers. */
    DirectEnd.@Nullable Way wayOfPayloads() {
        return sendingOn;
    }

    /** Acknowledgements go back the way that the last payload came. So an end that only receives need not notice a loss. */
    DirectEnd.@Nullable Way wayOfAcks() {
        return acksDirect ? way : null;
    }

    CircuitId idOn(DirectEnd.@Nullable Way chosen) {
        return chosen == null || name == null ? path.id() : name;
    }

    void sent(SendBuffer.Entry entry, long now) {
        if (sendingOn != null && stalledAt == NEVER) {
            stalledAt = now + patience(sendingOn) / 2;
            suspectedAt = NEVER;
        }
        if (!entry.isRetransmission()) {
            count(entry.body.size(), sendingOn != null);
            unreportedSent += sendingOn != null ? entry.body.size() : 0;
        }
    }

    /** Undoes the counting of {@link #sent}. */
    void notSent(SendBuffer.Entry entry, boolean direct) {
        if (!entry.isRetransmission()) {
            count(-entry.body.size(), direct);
            unreportedSent -= direct ? entry.body.size() : 0;
        }
    }

    private void count(int bytes, boolean direct) {
        if (direct) {
            directBytes += bytes;
        } else {
            routedBytes += bytes;
        }
        if (bytes > 0) {
            unpaidPayloads++;
            payloadsUntilWanted = Math.max(0, payloadsUntilWanted - 1);
        }
    }

    long nextDeadline() {
        long at = Math.min(wantedAt, Math.min(renewAt, stalledAt));
        return sendingOn == null ? at : Math.min(at, Math.min(leaseUntil, peerLeaseUntil));
    }

    // ---- the ports

    /**
     * The calls that are due, to be made without the lock.
     *
     * @param quiet whether no payload is being offered, so that the counts are final
     * @param closed how the end has closed, once that may be told
     */
    List<Runnable> takeCalls(boolean quiet, @Nullable CircuitClosed closed) {
        DirectEnd.Listener told = listener;
        lastRouter = path.fabric() != null ? path.fabric() : lastRouter;
        // A router still counts for a circuit that has just ended. While the end may resume, the next one will.
        CircuitEnd.Fabric router = closed != null ? lastRouter : path.fabric();
        long sent = unreportedSent;
        long received = unreportedReceived;
        boolean reports = quiet
                && router != null
                && sent + received > 0
                && (reportDue || closed != null || sent + received >= REPORT_BYTES);
        reportDue &= !quiet;
        boolean follows = told != null && name != null && peerOffer != null && refusal.isEmpty();
        boolean wanted = follows && !wantedTold && (payloadsUntilWanted == 0 || !notesIn.isEmpty());
        if (!reports && !wanted && !doubtDue && closed == null && (!follows || notesIn.isEmpty())) {
            return List.of();
        }
        List<Runnable> calls = new ArrayList<>();
        if (reports && router != null) {
            unreportedSent = 0;
            unreportedReceived = 0;
            calls.add(() -> router.carriedDirectly(sent, received));
        }
        if (doubtDue && way != null) {
            calls.add(way::doubt);
        }
        doubtDue = false;
        if (told != null && closed != null) {
            listener = null;
            calls.add(() -> told.onEnded(closed));
        } else if (told != null && follows) {
            if (wanted) {
                wantedTold = true;
                wantedAt = NEVER;
                calls.add(told::onWanted);
            }
            notesIn.forEach(note -> calls.add(() -> told.onNote(note)));
            notesIn.clear();
        }
        return calls;
    }

    DirectEnd.Use use() {
        long now = timer.nanoTime();
        String obstacle = way == null
                ? ""
                : now < pausedUntil || peerFellBack
                        ? "the direct path has stopped answering"
                        : isSlower(way) ? "the direct path is slower than the routers" : "";
        return new DirectEnd.Use(
                peerOffer, refusal, obstacle, path.carries() && isDirect(now), directBytes, routedBytes);
    }
}
