package io.zitipekko.actors.router.control;

import io.zitipekko.actors.router.ControllerClient;
import io.zitipekko.actors.router.ControllerId;
import io.zitipekko.actors.router.ControllerPreference;
import io.zitipekko.actors.router.NoControllerException;
import io.zitipekko.actors.router.Registration;
import io.zitipekko.transport.address.TransportAddress;
import io.zitipekko.transport.channel.Channel;
import io.zitipekko.transport.channel.ChannelClosedException;
import io.zitipekko.transport.channel.Lane;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.channel.message.ChannelHeaders;
import io.zitipekko.transport.channel.message.VersionInfo;
import io.zitipekko.transport.control.ControlHeader;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.tls.TlsPeer;
import io.zitipekko.transport.tls.stage.NegotiatedTls;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.Cancellable;
import org.jspecify.annotations.Nullable;

/**
 * The open control channels and the present leader. {@link ControlConnection}s update this object, and the whole router
 * uses it. Thread-safe.
 */
public final class ControllerConnections implements ControllerClient {
    /** A controller slower than this is asked only when there is no other (protocol/03 section 6.7). */
    private static final long UNRESPONSIVE_NANOS = Duration.ofSeconds(5).toNanos();

    /**
     * The latency of a new channel until it is measured. A controller that has just started does not know everything
     * yet, so the others are asked first.
     */
    private static final long UNKNOWN = Long.MAX_VALUE;

    /** A controller that lives answers a heartbeat with its next message, and sends one at least each second then. */
    public static final Duration SILENT_AFTER = Duration.ofMillis(1500);

    /** The interval of {@link #pulse}. */
    public static final Duration PULSE = Duration.ofMillis(750);

    private static final Comparator<Connection> BEST_FIRST = Comparator.<Connection, Boolean>comparing(c -> c.silent)
            .thenComparingLong(c -> c.latencyNanos)
            .thenComparing(c -> c.id.value());

    private final ConcurrentHashMap<ControllerId, Connection> connections = new ConcurrentHashMap<>();
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    private volatile Optional<ControllerId> leader = Optional.empty();
    private volatile boolean everConnected;
    private volatile Set<String> removed = Set.of();
    private volatile Set<String> members = Set.of();
    private volatile IntSupplier routers = () -> 1;
    private final Function<Runnable, Cancellable> whenSilent;

    /** @param whenSilent runs a task after {@link #SILENT_AFTER} */
    public ControllerConnections(Function<Runnable, Cancellable> whenSilent) {
        this.whenSilent = whenSilent;
    }

    /** @param count the routers of the network, which all return when a controller does */
    public void countRoutersBy(IntSupplier count) {
        routers = count;
    }

    int routers() {
        return routers.getAsInt();
    }

    static final class Connection {
        final ControllerId id;
        final Channel channel;
        final TransportAddress address;
        volatile long latencyNanos = UNKNOWN;
        /** Counts the answers to heartbeats. */
        final AtomicLong answers = new AtomicLong();
        /** Whether a dial or a pulse found that it does not answer heartbeats. */
        volatile boolean silent;
        /** The count of answers at the last pulse. */
        volatile long answersAtPulse = -1;
        /** What the dials that wait for this controller do when it falls silent. */
        final Set<Runnable> onSilence = ConcurrentHashMap.newKeySet();
        /** {@link System#nanoTime} of the last sign of life. */
        volatile long heardAt = System.nanoTime();

        Connection(ControllerId id, Channel channel, TransportAddress address) {
            this.id = id;
            this.channel = channel;
            this.address = address;
        }
    }

    /** Adds a channel. Returns false and changes nothing when this controller already has an open one. */
    boolean add(ControllerId id, Channel channel, TransportAddress address) {
        Connection added = new Connection(id, channel, address);
        Connection now = connections.compute(id, (_, old) -> old != null && !old.channel.isClosed() ? old : added);
        if (now != added) {
            return false;
        }
        everConnected = true;
        listeners.forEach(l -> l.onConnected(id));
        return true;
    }

    void remove(ControllerId id, Channel channel) {
        Connection known = connections.get(id);
        if (known != null && known.channel == channel && connections.remove(id, known)) {
            listeners.forEach(l -> l.onDisconnected(id));
        }
    }

    /** A channel goes on with fewer connections. */
    void interrupted(ControllerId id) {
        listeners.forEach(l -> l.onInterrupted(id));
    }

    /** Closes all channels, so that they are dialed again. Links and circuits continue meanwhile. */
    public void reconnect(String why) {
        connections.values().forEach(c -> c.channel.close(why));
    }

    /** See {@link Channel#doubt}. */
    public void doubt(ControllerId id) {
        Connection known = connections.get(id);
        if (known != null) {
            known.channel.doubt();
        }
    }

    /** The address at which a connected controller was reached. */
    Optional<TransportAddress> addressOf(ControllerId id) {
        return Optional.ofNullable(connections.get(id)).map(c -> c.address);
    }

    /** The connected controller that has the same certificate as this peer. */
    Optional<ControllerId> behind(TlsPeer peer) {
        return peer.certificates()
                .leaf()
                .flatMap(leaf -> connections.values().stream()
                        .filter(c -> c.channel
                                .peer()
                                .certificates()
                                .leaf()
                                .filter(leaf::equals)
                                .isPresent())
                        .findAny())
                .map(c -> c.id);
    }

    /** Sets the ids of the controllers that were removed, as a controller tells. */
    void removed(Set<String> ids) {
        removed = ids;
    }

    /** Only {@link Controllers} calls it. */
    void members(Set<String> ids) {
        if (!ids.equals(members)) {
            members = Set.copyOf(ids);
            listeners.forEach(Listener::onMembersChanged);
        }
    }

    @Override
    public Set<String> members() {
        return members;
    }

    /** The reason against a controller of this id; empty if it may be used. */
    public Optional<String> refusal(String id) {
        return removed.contains(id)
                ? Optional.of("controller '" + id + "' was removed from the cluster")
                : Optional.empty();
    }

    void measured(ControllerId id, Duration latency) {
        Connection known = connections.get(id);
        if (known != null) {
            known.latencyNanos = latency.toNanos();
            known.heardAt = System.nanoTime();
            known.answers.incrementAndGet();
            known.silent = false;
        }
    }

    /**
     * Finds a frozen controller of a cluster before a dial meets it. The dial's client may already have waited for the frozen router of
     * the same server, and the two waits would add up. OpenZiti's controllers answer too late for this.
     */
    public void pulse() {
        if (connections.size() < 2 || !areAllOurs()) {
            return;
        }
        for (Connection each : connections.values()) {
            long answers = each.answers.get();
            if (answers == each.answersAtPulse) {
                each.silent = true;
                each.onSilence.forEach(Runnable::run);
            }
            each.answersAtPulse = answers;
            each.channel.hurryHeartbeat();
        }
    }

    void leaderIs(ControllerId id) {
        leader = Optional.of(id);
    }

    @Override
    public CompletionStage<Message> request(
            ControllerPreference preference, Lane lane, Message message, Duration timeout, Consumer<Message> late) {
        Connection first = choose(preference, Set.of());
        if (first == null) {
            return CompletableFuture.failedFuture(new NoControllerException(preference));
        }
        MovingRequest request = new MovingRequest(
                first,
                asked -> Optional.ofNullable(choose(ControllerPreference.MAX_RESPONSIVE, asked))
                        .filter(other -> !other.silent),
                controller -> controller.channel.request(lane, message, timeout),
                late,
                whenSilent);
        request.begin();
        return request.answer();
    }

    @Override
    public CompletionStage<Message> request(
            ControllerPreference preference, Lane lane, Message message, Duration timeout) {
        return request(preference, lane, message, timeout, Set.of());
    }

    /** A controller whose channel closes before it answers has perhaps died. So the next one gets the request. */
    private CompletionStage<Message> request(
            ControllerPreference preference, Lane lane, Message message, Duration timeout, Set<Connection> lost) {
        Connection chosen = choose(preference, lost);
        if (chosen == null) {
            return CompletableFuture.failedFuture(new NoControllerException(preference));
        }
        return chosen.channel.request(lane, message, timeout).exceptionallyCompose(failure -> {
            Set<Connection> tried = new HashSet<>(lost);
            tried.add(chosen);
            return Cause.of(failure) instanceof ChannelClosedException && choose(preference, tried) != null
                    ? request(preference, lane, message, timeout, tried)
                    : CompletableFuture.failedFuture(failure);
        });
    }

    @Override
    public boolean send(ControllerPreference preference, Lane lane, Message message) {
        Connection c = choose(preference, Set.of());
        return c != null && c.channel.send(lane, message);
    }

    @Override
    public int broadcast(Lane lane, Message message) {
        int taken = 0;
        for (Connection c : connections.values()) {
            taken += c.channel.send(lane, message) ? 1 : 0;
        }
        return taken;
    }

    @Override
    public Set<ControllerId> connected() {
        return Set.copyOf(connections.keySet());
    }

    @Override
    public boolean needsBindSessions() {
        return connections.values().stream()
                .anyMatch(known -> !known.channel.handshake().headers().bool(ControlHeader.BINDS_WITHOUT_SESSION));
    }

    @Override
    public boolean isOpenZitis(ControllerId controller) {
        Connection known = connections.get(controller);
        return known != null
                && known.channel
                        .handshake()
                        .headers()
                        .string(ChannelHeaders.HELLO_VERSION)
                        .filter(VersionInfo::isOwn)
                        .isEmpty();
    }

    /**
     * A connected controller, for inspection.
     *
     * @param responsive whether requests go to it while there are others
     * @param latency of its last answer to a heartbeat; zero before the first
     * @param silence time since that answer
     */
    public record Status(
            ControllerId id,
            TransportAddress address,
            String version,
            boolean leader,
            boolean responsive,
            Duration latency,
            Duration silence) {}

    /** The connected controllers, ordered by their ids. */
    public List<Status> status() {
        long now = System.nanoTime();
        return connections.values().stream()
                .sorted(Comparator.comparing(c -> c.id.value()))
                .map(c -> {
                    long latency = c.latencyNanos;
                    return new Status(
                            c.id,
                            c.address,
                            c.channel
                                    .handshake()
                                    .headers()
                                    .string(ChannelHeaders.HELLO_VERSION)
                                    .map(text -> text.split("\\|", 2)[0])
                                    .orElse(""),
                            leader.filter(c.id::equals).isPresent(),
                            !c.silent && (latency == UNKNOWN || latency < UNRESPONSIVE_NANOS),
                            latency == UNKNOWN ? Duration.ZERO : Duration.ofNanos(latency),
                            Duration.ofNanos(now - c.heardAt));
                })
                .toList();
    }

    /** The version and group of each channel. */
    public Stream<NegotiatedTls> tls() {
        return connections.values().stream().map(c -> c.channel.peer().tls());
    }

    /** Whether any controller has been connected since the start. */
    public boolean everConnected() {
        return everConnected;
    }

    @Override
    public Registration onChange(Listener listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /**
     * A closed channel is not chosen. It stays here until its waiting requests have failed, and these may be sent again
     * at once.
     *
     * @param lost connections that are not chosen again
     */
    private @Nullable Connection choose(ControllerPreference preference, Set<Connection> lost) {
        if (preference instanceof ControllerPreference.Only only) {
            Connection owner = connections.get(only.controller());
            return owner == null || lost.contains(owner) || owner.channel.isClosed() ? null : owner;
        }
        if (preference instanceof ControllerPreference.Leader && leader.isPresent()) {
            Connection led = connections.get(leader.get());
            if (led != null
                    && !lost.contains(led)
                    && !led.channel.isClosed()
                    && !led.silent
                    && (led.latencyNanos == UNKNOWN || led.latencyNanos < UNRESPONSIVE_NANOS)) {
                return led;
            }
        }
        Connection best = null;
        for (Connection c : connections.values()) {
            if (!lost.contains(c) && !c.channel.isClosed() && (best == null || BEST_FIRST.compare(c, best) < 0)) {
                best = c;
            }
        }
        return best;
    }
}
