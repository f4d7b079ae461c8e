package io.zitipekko.transport.xgress.end;

import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.Headers;
import io.zitipekko.transport.xgress.CircuitId;
import io.zitipekko.transport.xgress.PathNotice;
import io.zitipekko.transport.xgress.Payload;
import io.zitipekko.transport.xgress.XgressHeader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether an end's payloads take its direct path (protocol/02 section 20). A router ends access by dropping a circuit, and may be unable
 * to tell both ends. So the path is used only while both ends hold a lease, which needs the circuit. Not thread-safe.
 */
final class DirectLease {
    private static final long NEVER = SendBuffer.NEVER;
    private static final long SLOWER_BY_NANOS = 10_000_000;

    private final CircuitPath path;
    private final boolean initiator;
    private final SendBuffer outbound;
    private final CircuitTimer timer;
    private final ByteString offer;
    private final LeaseTimes leases;
    private final StallWatch stalls;
    private final PathInterest interest = new PathInterest();
    private final DirectTraffic traffic = new DirectTraffic();

    private String refusal;
    private @Nullable ByteString peerOffer;
    private @Nullable CircuitId name;
    private DirectEnd.@Nullable Listener listener;
    private DirectEnd.@Nullable Way way;
    private DirectEnd.@Nullable Way sendingOn;
    private boolean acksDirect;
    private boolean fellBackDue;
    private boolean peerFellBack;
    private boolean doubtDue;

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
        this.leases = new LeaseTimes(timer.nanoTime());
        this.stalls = new StallWatch(outbound);
    }

    // ---- the offers

    /** The headers of this end's first payload. A host only answers an offer, so that other SDKs never see one. */
    Headers withOffer(Headers first) {
        boolean offers = refusal.isEmpty() && (initiator || peerOffer != null && !peerOffer.isEmpty());
        return offers
                ? first.toBuilder().bytes(XgressHeader.DIRECT, offer.toArray()).build()
                : first;
    }

    /** The offer has come with the dial or its answer. */
    void offered(ByteString ofPeer) {
        peerOffer = ofPeer;
    }

    void follow(@Nullable CircuitId verifiedAs, DirectEnd.Listener told) {
        name = verifiedAs;
        listener = told;
        leases.forgetPayments();
        interest.begin(timer.nanoTime(), isAllowed());
    }

    private boolean isAllowed() {
        return name != null && refusal.isEmpty();
    }

    void refuse(String reason) {
        refusal = refusal.isEmpty() ? reason : refusal;
        use(null);
    }

    void use(DirectEnd.@Nullable Way next) {
        way = isAllowed() ? next : null;
        peerFellBack = false;
        acksDirect = false;
        stalls.endPause();
        leases.newPath(timer.nanoTime(), way != null);
    }

    /**
     * The host sends nothing on the path before the dialer does. So the connection's name there stays a proof that the
     * answer has passed the routers.
     */
    void startOn(DirectEnd.Way open, long sentAt) {
        interest.hasPath();
        use(open);
        if (way == null) {
            return;
        }
        leases.dialed(sentAt, initiator);
        if (initiator) {
            leases.answered(sentAt, timer.nanoTime());
            if (!isSlower(open)) {
                leases.begin(sentAt, open.roundTripNanos());
            }
        }
    }

    void want() {
        interest.want();
    }

    void newCircuit() {
        leases.newCircuit();
        acksDirect = false;
    }

    void sendNote(ByteString body) {
        if (isAllowed()) {
            interest.sendNote(body);
        }
    }

    // ---- what arrives

    /** Whether a message of the direct path counts. */
    boolean takesDirect() {
        return way != null && path.carries() && leases.holdsOwn(timer.nanoTime());
    }

    /** @param fresh whether it was stored for the first time */
    void received(Payload payload, boolean direct, boolean fresh) {
        acksDirect = direct;
        if (peerOffer == null && payload.payloadHeaders().has(XgressHeader.CAPABILITIES)) {
            peerOffer = ByteString.fromArrayUnsafe(
                    payload.payloadHeaders().bytes(XgressHeader.DIRECT).orElse(new byte[0]));
        }
        if (fresh) {
            count(0, payload.content().size(), direct);
        }
    }

    void heardDirectly() {
        stalls.expectNothing();
    }

    void onReady(ByteString body) {
        if (way != null && body.size() == Integer.BYTES) {
            peerFellBack = false;
            leases.onPeerReady(body.asByteBuffer().getInt(), timer.nanoTime(), way.roundTripNanos());
        }
    }

    /** A notice that has come through the routers. */
    void onNotice(PathNotice notice, ByteString body) {
        switch (notice) {
            case NOTE -> {
                if (refusal.isEmpty()) {
                    interest.onNote(body);
                }
            }
            case LEASE -> {
                if (body.size() == 2 * Long.BYTES) {
                    path.heard(path.id());
                    interest.want();
                    traffic.reportSoon();
                    ByteBuffer times = body.asByteBuffer();
                    leases.onLease(times.getLong(), times.getLong(), refusal.isEmpty(), timer.nanoTime());
                }
            }
            case FELL_BACK -> {
                peerFellBack = true;
                fallBack();
            }
            case ROUTED ->
                refuse(
                        "the network or the service has refused direct paths while it was open (a new connection asks again)");
            default -> {
                // The other notices concern the circuit.
            }
        }
    }

    private void fallBack() {
        leases.endPeers();
        acksDirect = false;
        doubtDue = true;
    }

    // ---- what leaves

    /**
     * Chooses the way of the next payloads. Call it before each message, while the circuit carries.
     *
     * @return whether the way has changed
     */
    boolean choose(long now) {
        interest.onTime(now);
        leases.pay(now, way != null);
        if (stalls.hasStalled(way, now)) {
            fellBackDue = true;
            fallBack();
        }
        DirectEnd.Way chosen = isDirect(now) ? way : null;
        if (chosen == sendingOn) {
            return false;
        }
        sendingOn = chosen;
        stalls.expectNothing();
        // Payloads that are overtaken on the old way would count as lost, and the old round trip would mislead the
        // window.
        long routedTrip = leases.routedTrip() == NEVER ? 0 : leases.routedTrip();
        outbound.rtt().assume(chosen != null ? chosen.roundTripNanos() : routedTrip, now);
        outbound.restart();
        return true;
    }

    private boolean isDirect(long now) {
        return way != null && now < leases.bothUntil() && !isPaused(now) && !isSlower(way);
    }

    private boolean isPaused(long now) {
        return now < stalls.pausedUntil();
    }

    private boolean isSlower(DirectEnd.Way direct) {
        long routedTrip = leases.routedTrip();
        return routedTrip != NEVER && direct.roundTripNanos() > routedTrip + routedTrip / 4 + SLOWER_BY_NANOS;
    }

    /** The next notice for the routers. */
    @Nullable
    Message nextRouted(long now) {
        if (fellBackDue) {
            fellBackDue = false;
            return PathNotice.FELL_BACK.toMessage(path.id(), initiator);
        }
        ByteString note = interest.nextNote();
        if (note != null) {
            return PathNotice.NOTE.toMessage(path.id(), initiator, note);
        }
        ByteString lease = leases.takeNotice(leases.isRequestDue(now) && asks(now), now);
        return lease == null ? null : PathNotice.LEASE.toMessage(path.id(), initiator, lease);
    }

    /** Whether this end sends the request that is due. */
    private boolean asks(long now) {
        traffic.reportSoon();
        leases.scheduleNextRequest(now, way == null ? NEVER : stalls.pausedUntil());
        boolean asks = way != null && !isPaused(now) && way.mayAsk(sendingOn != null && !leases.isFirst());
        doubtDue |= asks && sendingOn == null;
        return asks;
    }

    /** The next notice for {@link #way}. */
    @Nullable
    Message nextDirect(long now) {
        ByteString ready = leases.takeReady(now);
        return ready == null || way == null || isPaused(now)
                ? null
                : PathNotice.READY.toMessage(idOn(way), initiator, ready);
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
        if (sendingOn != null) {
            stalls.expectAnswer(sendingOn, now);
        }
        if (!entry.isRetransmission()) {
            count(entry.body.size(), 0, sendingOn != null);
        }
    }

    /** Undoes the counting of {@link #sent}. */
    void notSent(SendBuffer.Entry entry, boolean direct) {
        if (!entry.isRetransmission()) {
            traffic.count(-entry.body.size(), 0, direct);
        }
    }

    private void count(int sent, int received, boolean direct) {
        traffic.count(sent, received, direct);
        if (sent + received > 0) {
            leases.countPayload();
            interest.countPayload();
        }
    }

    long nextDeadline() {
        long at = Math.min(interest.deadline(), Math.min(leases.renewAt(), stalls.deadline()));
        return sendingOn == null ? at : Math.min(at, leases.bothUntil());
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
        Runnable report = traffic.takeReport(path.fabric(), quiet, closed != null);
        boolean searches = told != null && isAllowed() && peerOffer != null && interest.hasNews();
        if (report == null && !searches && !doubtDue && closed == null) {
            return List.of();
        }
        List<Runnable> calls = new ArrayList<>();
        if (report != null) {
            calls.add(report);
        }
        if (doubtDue && way != null) {
            calls.add(way::doubt);
        }
        doubtDue = false;
        if (told != null && closed != null) {
            listener = null;
            boolean cutOff = closed.cause() == CircuitClosed.Cause.UNROUTED && !path.wasEnded();
            calls.add(() -> told.onEnded(cutOff));
        } else if (told != null && searches) {
            interest.takeNews(told, calls);
        }
        return calls;
    }

    DirectEnd.Use use() {
        long now = timer.nanoTime();
        return new DirectEnd.Use(
                peerOffer,
                refusal,
                obstacle(now),
                path.carries() && isDirect(now),
                traffic.directBytes(),
                traffic.routedBytes());
    }

    private String obstacle(long now) {
        if (way == null) {
            return "";
        }
        if (isPaused(now) || peerFellBack) {
            return "the direct path has stopped answering";
        }
        return isSlower(way) ? "the direct path is slower than the routers" : "";
    }
}
