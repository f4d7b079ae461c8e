package io.zitipekko.actors.router.forwarder;

import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.actors.router.ControllerId;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.control.RouteErrorCode;
import io.zitipekko.transport.control.RouteException;
import io.zitipekko.transport.xgress.CircuitControl;
import io.zitipekko.transport.xgress.CircuitId;
import io.zitipekko.transport.xgress.PathNotice;
import io.zitipekko.transport.xgress.PayloadFlags;
import io.zitipekko.transport.xgress.XgressAddress;
import io.zitipekko.transport.xgress.XgressContentType;
import io.zitipekko.transport.xgress.XgressHeader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The router's forwarding tables (protocol/04 section 4). Circuit and source address determine the next address. The
 * address determines the link, local end or SDK. Data threads read the tables directly; routes, ends and links change
 * them. No lock and no mailbox is in the path of a payload.
 *
 * <p><b>Back-pressure.</b> A full destination reports that at once. A local end then keeps the message in its window
 * and continues when there is room. Messages from a link, or from an SDK that is itself the end of its circuits, are
 * held by a {@link Transit}, which also stops reading from there if all of its messages go to the full destination.
 * Waiting without a limit could lock up a ring of routers whose links all wait for each other. Dropping at once, as other
 * implementations do, costs a retransmission time-out per burst. Acknowledgements and controls are never held: they are
 * small, and the next one replaces them.
 */
public final class Forwarder {
    /** Longest pause of an application that still reads data of an ended circuit. Other readers have the same time. */
    private static final Duration READER_PAUSE = Duration.ofMinutes(5);

    private final RouterId self;
    private final Faults faults;
    private final Scheduler scheduler;
    private final LongSupplier nanoTime;
    private final ConcurrentHashMap<CircuitId, CircuitEntry> circuits = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<XgressAddress, Destination> destinations = new ConcurrentHashMap<>();
    private final ForwarderCounters counters = new ForwarderCounters();
    private final DirectUse direct;
    /** Circuits that were unrouted or removed since the last reading of their traffic. */
    private final ConcurrentLinkedQueue<CircuitEntry> ended = new ConcurrentLinkedQueue<>();

    public Forwarder(RouterId self, Faults faults, Scheduler scheduler, LongSupplier nanoTime) {
        this.self = Objects.requireNonNull(self, "self");
        this.faults = Objects.requireNonNull(faults, "faults");
        this.scheduler = Objects.requireNonNull(scheduler, "scheduler");
        this.nanoTime = Objects.requireNonNull(nanoTime, "nanoTime");
        this.direct = new DirectUse(nanoTime);
    }

    // ---- forwarding

    /** Forwards a message from {@code source}, an address of its circuit at this router. */
    public ForwardOutcome forward(XgressAddress source, Message message) {
        Optional<CircuitId> id = circuitOf(message);
        if (id.isEmpty()) {
            counters.malformed.increment();
            return ForwardOutcome.MALFORMED;
        }
        CircuitEntry circuit = circuits.get(id.get());
        if (circuit == null) {
            return broken(ForwardOutcome.UNKNOWN_CIRCUIT, id.get(), null, message);
        }
        ForwardEntry way = circuit.way(source);
        Destination destination = way == null ? null : destinations.get(way.destination);
        if (way == null || destination == null) {
            return broken(ForwardOutcome.NO_WAY, id.get(), circuit, message);
        }
        Message onward = HopHeaders.of(message);
        if (onward.contentType() == XgressContentType.CONTROL) {
            return trace(source, destination, onward);
        }
        if (!destination.offer(onward)) {
            return ForwardOutcome.NO_ROOM;
        }
        counters.messages.increment();
        boolean repeated = false;
        if (message.contentType() == XgressContentType.PAYLOAD) {
            int size = message.content().size();
            counters.payloadBytes.add(size);
            Destination from = destinations.get(source);
            boolean marked = isRetransmission(message);
            repeated = marked && from instanceof LocalEnd;
            // An SDK's payloads always count, or it could hide them by that mark.
            boolean seen = from instanceof LinkPort && !way.seen.add(sequence(message)) && marked;
            // The connection has sent these bytes only once.
            if (!repeated && !seen) {
                way.count(size);
            }
        }
        if (repeated) {
            counters.repeated.increment();
        } else {
            circuit.touch(nanoTime.getAsLong());
        }
        return ForwardOutcome.FORWARDED;
    }

    /** Reduces the hop count of a trace, and answers the trace when no hop is left. Answers are only passed on. */
    private ForwardOutcome trace(XgressAddress source, Destination destination, Message message) {
        CircuitControl control;
        try {
            control = CircuitControl.from(message);
        } catch (IllegalArgumentException _) {
            counters.malformed.increment();
            return ForwardOutcome.MALFORMED;
        }
        if (control.type() == CircuitControl.Type.TRACE_ROUTE) {
            control = control.afterHop();
            if (control.hopCount() == 0) {
                Destination back = destinations.get(source);
                return back != null
                                && back.offer(control.answer("forwarder", self.value())
                                        .toMessage())
                        ? ForwardOutcome.FORWARDED
                        : ForwardOutcome.NO_ROOM;
            }
        }
        return destination.offer(control.toMessage()) ? ForwardOutcome.FORWARDED : ForwardOutcome.NO_ROOM;
    }

    /**
     * Runs {@code once} when the next hop of {@code message} may have room again, at once when there is no next hop.
     */
    public void whenWritable(XgressAddress source, Message message, Runnable once) {
        Destination destination = next(source, message);
        if (destination == null) {
            once.run();
        } else {
            destination.whenWritable(once);
        }
    }

    private ForwardOutcome broken(
            ForwardOutcome outcome, CircuitId id, @Nullable CircuitEntry circuit, Message message) {
        counters.broken.increment();
        if (circuit != null && holdsUnread(circuit)) {
            // The other end has left. After a report, the controller would end this one at once.
            if (message.contentType() == XgressContentType.ACKNOWLEDGEMENT) {
                circuit.touch(nanoTime.getAsLong());
            }
        } else if (message.contentType() == XgressContentType.PAYLOAD && !isLateClose(circuit, message)) {
            faults.forwardFailed(id, Optional.ofNullable(circuit).map(CircuitEntry::owner));
        }
        return outcome;
    }

    /** Both ends usually close at once, so the last payload of the second finds no way. */
    private static boolean isLateClose(@Nullable CircuitEntry circuit, Message payload) {
        return circuit != null
                && circuit.endReported.get()
                && PayloadFlags.has(payload.headers().int32(XgressHeader.FLAGS).orElse(0), PayloadFlags.CIRCUIT_END);
    }

    private static Optional<CircuitId> circuitOf(Message message) {
        return message.contentType() == XgressContentType.CLOSE ? Optional.empty() : CircuitId.of(message);
    }

    private static boolean isRetransmission(Message payload) {
        return (payload.headers().int32(XgressHeader.FLAGS).orElse(0) & PayloadFlags.RETRANSMIT) != 0;
    }

    private static int sequence(Message payload) {
        return (int) payload.headers().uint64(XgressHeader.SEQUENCE).orElse(0);
    }

    /** The next hop of a message, or null if there is none. */
    @Nullable
    Destination next(XgressAddress source, Message message) {
        CircuitEntry circuit = circuitOf(message).map(circuits::get).orElse(null);
        ForwardEntry way = circuit == null ? null : circuit.way(source);
        return way == null ? null : destinations.get(way.destination);
    }

    // ---- routes

    /**
     * Adds or overwrites directions of a circuit; overwriting reroutes it. If one direction fails, the earlier ones
     * stay. Ends the host's end of an earlier attempt to open the circuit.
     *
     * @throws RouteException when a link or the terminator's end does not exist here
     */
    public void route(CircuitId id, ControllerId owner, List<Forward> forwards, Map<String, String> tags) {
        CircuitEntry circuit =
                circuits.computeIfAbsent(id, k -> new CircuitEntry(k, owner, tags, nanoTime.getAsLong()));
        circuit.tag(tags);
        for (Forward forward : forwards) {
            boolean present = destinations.containsKey(forward.destination());
            if (!present && forward.kind() == Forward.Kind.LINK) {
                faults.linkMissing(forward.destination());
                throw new RouteException(
                        RouteErrorCode.INVALID_LINK_DESTINATION,
                        "circuit " + id + ": link " + forward.destination() + " is not connected here");
            }
            if (!present && forward.kind() == Forward.Kind.END) {
                throw new RouteException(
                        RouteErrorCode.GENERIC,
                        "circuit " + id + ": its end " + forward.destination() + " is not (or no longer) here");
            }
            circuit.add(owner, forward);
            if (forward.kind() == Forward.Kind.END) {
                XgressAddress unused = circuit.replaceHost(forward.destination());
                if (unused != null) {
                    discard(unused);
                }
            }
        }
        circuit.touch(nanoTime.getAsLong());
    }

    /** Removes a circuit, either at once or after it has been idle for a while (see {@link #removeDrained}). */
    public void unroute(CircuitId id, boolean now) {
        CircuitEntry circuit = circuits.get(id);
        if (circuit == null) {
            return;
        }
        if (now) {
            remove(circuit);
        } else {
            circuit.markClosing();
            ended.add(circuit);
        }
    }

    /** Tells the ends of a circuit at this router. */
    public void tell(CircuitId id, PathNotice notice) {
        CircuitEntry circuit = circuits.get(id);
        if (circuit != null) {
            localEnds(circuit).forEach(end -> end.tell(notice));
        }
    }

    /** Call it while links and channels are still open. */
    public void onRouterStopping() {
        circuits.values().forEach(circuit -> localEnds(circuit).forEach(LocalEnd::onRouterStopping));
    }

    /** Like {@link #abort}, and their connections do not resume. */
    public void revoke(Predicate<Map<String, String>> tagged) {
        for (CircuitEntry circuit : circuits.values()) {
            if (tagged.test(circuit.tags())) {
                tell(circuit.id, PathNotice.ACCESS_LOST);
                abort(circuit);
            }
        }
    }

    /** Removes the circuits with such tags at once. Their owners learn of those that end here, and close the other end. */
    public void abort(Predicate<Map<String, String>> tagged) {
        for (CircuitEntry circuit : circuits.values()) {
            if (tagged.test(circuit.tags())) {
                abort(circuit);
            }
        }
    }

    private void abort(CircuitEntry circuit) {
        if (!circuit.isClosing() && !localEnds(circuit).isEmpty()) {
            faults.ended(circuit.id, circuit.owner(), circuit.startsHere(), circuit.age(nanoTime.getAsLong()));
        }
        remove(circuit);
    }

    /**
     * Removes unrouted circuits that have been idle for this time or have no end here. A circuit whose reader still has
     * data may be idle for {@link #READER_PAUSE}. Called periodically.
     */
    public void removeDrained(Duration idle) {
        long now = nanoTime.getAsLong();
        for (CircuitEntry circuit : circuits.values()) {
            Duration longest = holdsUnread(circuit) ? READER_PAUSE : idle;
            if (circuit.isClosing()
                    && (circuit.idleNanos(now) >= longest.toNanos()
                            || localEnds(circuit).isEmpty())) {
                remove(circuit);
            }
        }
    }

    /** Whether the circuit has ended, and an application here has not read all of its data. */
    private boolean holdsUnread(CircuitEntry circuit) {
        return circuit.isClosing() && localEnds(circuit).stream().anyMatch(LocalEnd::holdsUnread);
    }

    /**
     * Reports circuits without data for this time to their owners, who know whether they still exist. Leaves out
     * unrouted ones, which {@link #removeDrained} ends. Called periodically.
     */
    public void reportIdle(Duration idle) {
        long now = nanoTime.getAsLong();
        Map<ControllerId, Map<CircuitId, Long>> found = new HashMap<>();
        for (CircuitEntry circuit : circuits.values()) {
            if (!circuit.isClosing() && circuit.idleNanos(now) > idle.toNanos()) {
                found.computeIfAbsent(circuit.owner(), _ -> new HashMap<>()).put(circuit.id, circuit.idleNanos(now));
            }
        }
        found.forEach(faults::idle);
    }

    private void remove(CircuitEntry circuit) {
        if (circuits.remove(circuit.id, circuit)) {
            ended.add(circuit);
            List<LocalEnd> ends = localEnds(circuit);
            circuit.forEachAddress(address -> destinations.computeIfPresent(
                    address, (_, destination) -> destination instanceof LocalEnd ? null : destination));
            ends.forEach(LocalEnd::unrouted);
        }
    }

    private List<LocalEnd> localEnds(CircuitEntry circuit) {
        List<LocalEnd> ends = new ArrayList<>(2);
        circuit.forEachAddress(address -> {
            if (destinations.get(address) instanceof LocalEnd end) {
                ends.add(end);
            }
        });
        return ends;
    }

    // ---- ends of circuits

    /** Registers the terminator's end, before its route. @throws RouteException when the address is in use */
    public void attachEgress(XgressAddress address, LocalEnd end) {
        if (destinations.putIfAbsent(address, end) != null) {
            throw new RouteException(RouteErrorCode.GENERIC, "address " + address + " is already in use");
        }
    }

    /** Registers the initiator's end, after its route. Returns false when the circuit was removed in the meantime. */
    public boolean attachIngress(CircuitId id, XgressAddress address, LocalEnd end) {
        if (destinations.putIfAbsent(address, end) != null) {
            return false;
        }
        // This order makes sure that an unroute either finds the end or is noticed here.
        if (circuits.containsKey(id)) {
            return true;
        }
        destinations.remove(address, end);
        return false;
    }

    /** Ends an end that belongs to no route, without a report to the circuit's owner. */
    public void discard(XgressAddress address) {
        if (destinations.get(address) instanceof LocalEnd end && destinations.remove(address, end)) {
            end.unrouted();
        }
    }

    /** Removes a closed end. The circuit's owner learns of the first, and then ends the whole circuit. */
    public void detach(CircuitId id, XgressAddress address, LocalEnd end, boolean initiator) {
        if (destinations.remove(address, end)) {
            CircuitEntry circuit = circuits.get(id);
            if (circuit != null && !circuit.isClosing() && !circuit.endReported.getAndSet(true)) {
                faults.ended(id, circuit.owner(), initiator, circuit.age(nanoTime.getAsLong()));
            }
        }
    }

    /** Whether this address is registered. */
    public boolean has(XgressAddress address) {
        return destinations.containsKey(address);
    }

    // ---- links

    /**
     * Registers a link. Pass the messages that arrive on it to the returned intake. Replaces a link with the same id.
     */
    public LinkIntake addLink(LinkPort link) {
        destinations.put(link.address(), link);
        return new LinkIntake(link, new Transit(this, scheduler, counters, link::pauseReading, link::resumeReading));
    }

    /** Removes a closed link. Its circuits stay, because the controller reroutes them. */
    public void removeLink(LinkPort link) {
        destinations.remove(link.address(), link);
    }

    /**
     * Forwards the messages of an SDK channel whose circuits end in the SDK. Like a link, such a channel carries many
     * circuits.
     */
    public Transit transit(Runnable pauseReading, Runnable resumeReading) {
        return new Transit(this, scheduler, counters, pauseReading, resumeReading);
    }

    /** Runs {@code task} once after the delay. */
    public void later(Duration delay, Runnable task) {
        scheduler.schedule(delay, task);
    }

    // ---- inspection

    /**
     * Passes on the traffic of each circuit since the last call. Call this every few seconds, because removed circuits
     * stay in memory until their traffic is read.
     */
    public void readTraffic(TrafficReader reader) {
        readEnded(reader);
        circuits.values().forEach(circuit -> circuit.readTraffic(reader));
    }

    /** Like {@link #readTraffic}, for only the circuits that have ended, and the bytes of direct paths. */
    public void readEnded(TrafficReader reader) {
        direct.read(reader, id -> {
            CircuitEntry circuit = circuits.get(id);
            if (circuit != null) {
                circuit.wentDirect = true;
            }
            return circuit != null && !circuit.isClosing();
        });
        for (CircuitEntry circuit = ended.poll(); circuit != null; circuit = ended.poll()) {
            circuit.readTraffic(reader);
            if (circuit.startsHere() || circuit.wentDirect) {
                reader.ended(circuit.id);
            }
        }
    }

    public DirectUse direct() {
        return direct;
    }

    public ForwarderCounters counters() {
        return counters;
    }

    /** Leaves out the circuits that a controller has ended, unless they have carried data within this time. */
    public long activeCircuits(Duration within) {
        long now = nanoTime.getAsLong();
        return circuits.values().stream()
                .filter(circuit -> !circuit.isClosing() || circuit.idleNanos(now) < within.toNanos())
                .count();
    }

    public int circuitCount() {
        return circuits.size();
    }

    public int destinationCount() {
        return destinations.size();
    }

    /** The destination that is registered under this address. */
    public Optional<Destination> destination(XgressAddress address) {
        return Optional.ofNullable(destinations.get(address));
    }

    /** The tags of the circuit's first route; empty for an unknown circuit. */
    public Map<String, String> tags(CircuitId id) {
        CircuitEntry circuit = circuits.get(id);
        return circuit == null ? Map.of() : circuit.tags();
    }

    /** The controller that last routed the circuit. */
    public Optional<ControllerId> owner(CircuitId id) {
        return Optional.ofNullable(circuits.get(id)).map(CircuitEntry::owner);
    }

    /** All circuits, for inspection. */
    public List<CircuitRoutes> routes() {
        long now = nanoTime.getAsLong();
        return circuits.values().stream()
                .map(circuit -> circuit.routes(now, this::kind))
                .toList();
    }

    /** One circuit, for inspection. */
    public Optional<CircuitRoutes> routes(CircuitId id) {
        return Optional.ofNullable(circuits.get(id)).map(circuit -> circuit.routes(nanoTime.getAsLong(), this::kind));
    }

    private String kind(XgressAddress address) {
        Destination destination = destinations.get(address);
        if (destination == null) {
            return "missing";
        }
        return destination instanceof LocalEnd end ? end.kind() : "link";
    }

    /** One line per circuit. */
    public List<String> describe() {
        return circuits.values().stream().map(CircuitEntry::describe).sorted().toList();
    }
}
