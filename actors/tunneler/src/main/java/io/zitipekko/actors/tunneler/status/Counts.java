package io.zitipekko.actors.tunneler.status;

import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;

/** Counts an engine's connections and flows, and keeps its last refusals. Thread-safe. */
public final class Counts {
    private static final int KEPT_REFUSALS = 50;
    /** Reasons quote what peers have sent. */
    private static final int MAX_REASON = 500;

    private final InstantSource clock;
    private final LongAdder dialed = new LongAdder();
    private final LongAdder hosted = new LongAdder();
    private final LongAdder refused = new LongAdder();
    private final LongAdder overLimit = new LongAdder();
    private final LongAdder dropped = new LongAdder();
    private final LongAdder addressGone = new LongAdder();
    private final ArrayDeque<TunnelStatus.Refusal> refusals = new ArrayDeque<>();

    private final LastDials outgoing;
    private final LastDials incoming;

    public Counts(InstantSource clock) {
        this.clock = clock;
        this.outgoing = new LastDials(clock);
        this.incoming = new LastDials(clock);
    }

    /** The dials of this machine's programs. */
    public LastDials outgoing() {
        return outgoing;
    }

    /** The connections to the servers of hosted services, by terminator. */
    public LastDials incoming() {
        return incoming;
    }

    public void dialed(String service) {
        dialed.increment();
        outgoing.succeeded(service);
    }

    public void hosted(String terminator) {
        hosted.increment();
        incoming.succeeded(terminator);
    }

    public void droppedDatagram() {
        dropped.increment();
    }

    /** A connection has failed, and the machine no longer has its client's address. */
    public void addressGone() {
        addressGone.increment();
    }

    /** The connections that were lost on this side of the tunneler, by their reason. */
    public Map<String, Long> lost() {
        return addressGone.sum() == 0 ? Map.of() : Map.of("address_gone", addressGone.sum());
    }

    /** The next refusal is due to a limit. */
    public void overLimit() {
        overLimit.increment();
    }

    /** See {@link TunnelStatus.Refusal}. */
    public synchronized void refused(String service, String client, String reason) {
        refused.increment();
        String text = shortened(reason);
        Optional<TunnelStatus.Refusal> equal = refusals.stream()
                .filter(known ->
                        known.service().equals(service) && known.reason().equals(text))
                .findAny();
        equal.ifPresent(refusals::remove);
        long before = equal.map(TunnelStatus.Refusal::count).orElse(0L);
        refusals.add(new TunnelStatus.Refusal(clock.instant(), service, client, text, before + 1));
        if (refusals.size() > KEPT_REFUSALS) {
            refusals.remove();
        }
    }

    static String shortened(String reason) {
        return reason.length() > MAX_REASON ? reason.substring(0, MAX_REASON) : reason;
    }

    public TunnelStatus.Counters counters(long open) {
        return new TunnelStatus.Counters(
                open, dialed.sum(), hosted.sum(), refused.sum(), overLimit.sum(), dropped.sum());
    }

    public synchronized List<TunnelStatus.Refusal> refusals() {
        return List.copyOf(refusals);
    }
}
