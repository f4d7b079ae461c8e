package io.zitipekko.transport.overload;

import io.zitipekko.transport.refusal.AddressQuota;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * The ClientHellos of one port that wait for their handshake. Waiting costs no CPU time, and is the only backoff that
 * every client obeys. The kinds of peers take turns, and within a kind their addresses do.
 *
 * <p>Times are those of {@link System#nanoTime}. Not thread-safe.
 */
public final class HandshakeQueue {
    /** Less than the shortest timeout of the SDKs, so that a client learns why it has failed. */
    public static final Duration MAX_WAIT = Duration.ofSeconds(4);

    /**
     * If an address's oldest hello has waited this long, not all will get in, and its newest goes first. That peer has the
     * most time left, and has not begun a second attempt. Any sooner, the oldest would starve in a line that moves.
     */
    private static final long STALE = TimeUnit.SECONDS.toNanos(3);

    /** A connection whose ClientHello has arrived. The queue forgets it before it calls one of the last two methods. */
    public interface Peer {
        PeerKind kind();

        InetAddress address();

        /** False while something else than the rate holds it back. */
        boolean isReady();

        void begin();

        void turnAway();
    }

    private record Entry(Peer peer, long number, long since) {}

    private final Optional<HandshakeRate> rate;
    private final int capacity;
    /** The oldest first. */
    private final Map<Peer, Entry> entries = new LinkedHashMap<>();
    /** For each kind, the addresses in the order of their turns. Each has its entries by number. */
    private final Map<PeerKind, Map<ByteBuffer, TreeMap<Long, Entry>>> lanes = new EnumMap<>(PeerKind.class);

    private final PeerKind[] kinds = PeerKind.values();
    private int turn;
    private long numbers;
    /** Whether the last search has found nobody ready. A search may be long, so the next waits for a tick. */
    private boolean stalled;

    private long searchedAt;

    /**
     * @param rate empty for no limit
     * @param capacity beyond it, the oldest is turned away
     */
    public HandshakeQueue(Optional<HandshakeRate> rate, int capacity) {
        this.rate = rate;
        this.capacity = capacity;
    }

    /** Begins the peer's handshake now, or lets it wait for {@link #advance}. */
    public void add(Peer peer, long now) {
        ByteBuffer address = AddressQuota.key(peer.address());
        boolean first = entries.isEmpty() || (stalled && !lanesOf(peer.kind()).containsKey(address));
        if (first && peer.isReady()) {
            stalled = false;
            if (hasRoom(now)) {
                begin(peer);
                return;
            }
        }
        Entry entry = new Entry(peer, numbers++, now);
        entries.put(peer, entry);
        lanesOf(peer.kind()).computeIfAbsent(address, _ -> new TreeMap<>()).put(entry.number(), entry);
        if (entries.size() > capacity) {
            turnAway(oldest());
        }
    }

    /** Forgets a peer that has given up. Does nothing if it does not wait. */
    public void remove(Peer peer) {
        Entry entry = entries.remove(peer);
        if (entry != null) {
            lanesOf(peer.kind()).computeIfPresent(AddressQuota.key(peer.address()), (_, lane) -> {
                lane.remove(entry.number());
                return lane.isEmpty() ? null : lane;
            });
        }
    }

    /**
     * Begins the handshakes that have room, and turns away those who have waited too long.
     *
     * @return the nanoseconds until the next call is due; empty if nobody waits
     */
    public OptionalLong advance(long now) {
        while (!entries.isEmpty() && now - oldest().since() >= MAX_WAIT.toNanos()) {
            turnAway(oldest());
        }
        stalled &= now - searchedAt < HandshakeRate.TICK;
        while (!entries.isEmpty() && !stalled && hasRoom(now)) {
            Optional<Peer> next = next(now);
            next.ifPresent(this::begin);
            stalled = next.isEmpty();
            searchedAt = now;
        }
        return entries.isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(
                        rate.filter(_ -> !stalled).map(HandshakeRate::pause).orElse(HandshakeRate.TICK));
    }

    private Optional<Peer> next(long now) {
        for (int i = 0; i < kinds.length; i++) {
            turn = (turn + 1) % kinds.length;
            Map<ByteBuffer, TreeMap<Long, Entry>> addresses = lanesOf(kinds[turn]);
            for (Map.Entry<ByteBuffer, TreeMap<Long, Entry>> address : addresses.entrySet()) {
                TreeMap<Long, Entry> lane = address.getValue();
                Entry oldest = lane.firstEntry().getValue();
                Peer peer = (now - oldest.since() < STALE
                                ? oldest
                                : lane.lastEntry().getValue())
                        .peer();
                if (peer.isReady()) {
                    addresses.remove(address.getKey());
                    addresses.put(address.getKey(), lane);
                    return Optional.of(peer);
                }
            }
        }
        return Optional.empty();
    }

    private boolean hasRoom(long now) {
        return rate.isEmpty() || rate.get().hasRoom(now);
    }

    private void begin(Peer peer) {
        remove(peer);
        rate.ifPresent(HandshakeRate::take);
        peer.begin();
    }

    private void turnAway(Entry entry) {
        remove(entry.peer());
        entry.peer().turnAway();
    }

    private Entry oldest() {
        return entries.values().iterator().next();
    }

    private Map<ByteBuffer, TreeMap<Long, Entry>> lanesOf(PeerKind kind) {
        return lanes.computeIfAbsent(kind, _ -> new LinkedHashMap<>());
    }
}
