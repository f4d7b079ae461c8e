package io.zitipekko.actors.router.dial;

import com.google.protobuf.InvalidProtocolBufferException;
import io.opentelemetry.api.trace.SpanKind;
import io.zitipekko.actors.model.QuorumLease;
import io.zitipekko.actors.router.ControllerId;
import io.zitipekko.actors.router.forwarder.Forward;
import io.zitipekko.actors.router.forwarder.Forwarder;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.control.PeerData;
import io.zitipekko.transport.control.RouteErrorCode;
import io.zitipekko.transport.control.RouteException;
import io.zitipekko.transport.control.RouteResult;
import io.zitipekko.transport.control.proto.Route;
import io.zitipekko.transport.control.proto.Unroute;
import io.zitipekko.transport.edge.EdgeHeader;
import io.zitipekko.transport.logging.LogLine;
import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.refusal.RefusalLimiter;
import io.zitipekko.transport.text.Cause;
import io.zitipekko.transport.trace.Span;
import io.zitipekko.transport.trace.TraceHeader;
import io.zitipekko.transport.trace.Tracer;
import io.zitipekko.transport.xgress.CircuitId;
import io.zitipekko.transport.xgress.PathNotice;
import io.zitipekko.transport.xgress.XgressAddress;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes a controller's Route and Unroute (protocol/03 section 8.4). If this router is the last of the circuit, it
 * first dials the terminator. Then it updates the forwarding tables. The control connection calls this class on its
 * thread; dials run on other threads.
 */
public final class RouteHandler {
    private static final Logger LOG = LoggerFactory.getLogger(RouteHandler.class);
    /** Time limit for a route without a valid time limit of its own. */
    private static final Duration MAX_DURATION = Duration.ofSeconds(30);

    private final Forwarder forwarder;
    private final Map<String, EgressDialer> dialers = new HashMap<>();
    private final DialSlots dials;
    /** The newest end of each circuit whose host is being dialed. */
    private final ConcurrentHashMap<CircuitId, XgressAddress> dialing = new ConcurrentHashMap<>();

    /** Clients may dial again at once, for as long as a host's server is down. */
    private final RefusalLimiter failures = RefusalLimiter.everyMinute();

    private final Clock clock;
    private final Tracer tracer;
    private final QuorumLease lease;

    /**
     * @param maxDials limit on concurrent dials of one service's terminators; all services together have twice as many.
     *     A further route is refused at once, so that its controller need not wait for a time-out
     */
    public RouteHandler(Forwarder forwarder, List<EgressDialer> dialers, int maxDials, Clock clock) {
        this(forwarder, dialers, maxDials, clock, Tracer.OFF, QuorumLease.UNLIMITED);
    }

    /**
     * @param tracer records the dials of terminators
     * @param lease no circuit is routed while it is expired
     */
    public RouteHandler(
            Forwarder forwarder,
            List<EgressDialer> dialers,
            int maxDials,
            Clock clock,
            Tracer tracer,
            QuorumLease lease) {
        this.lease = lease;
        this.tracer = tracer;
        this.forwarder = forwarder;
        dialers.forEach(dialer -> this.dialers.put(dialer.binding(), dialer));
        this.dials = new DialSlots(maxDials);
        this.clock = clock;
    }

    /**
     * Sets up or reroutes a circuit.
     *
     * @return the reply, always of type 1022; empty when the message is unreadable
     */
    public CompletionStage<Optional<Message>> route(ControllerId controller, Message message) {
        Route route;
        CircuitId circuit;
        List<Forward> forwards;
        try {
            route = Route.parseFrom(message.body().toArrayUnsafe());
            circuit = new CircuitId(route.getCircuitId());
            forwards = forwards(route);
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            LOG.warn("route from {} cannot be read: {}", controller, Cause.text(e));
            return CompletableFuture.completedFuture(Optional.empty());
        }
        Optional<XgressAddress> dialed = toDial(route);
        dialed.ifPresent(address -> dialing.put(circuit, address));
        return dialFirst(controller, circuit, route)
                .thenApply(peerData -> {
                    install(controller, circuit, route, forwards, dialed);
                    return RouteResult.success(circuit.value(), route.getAttempt(), peerData);
                })
                .exceptionally(failure -> {
                    dialed.ifPresent(address -> dialing.remove(circuit, address));
                    RouteException refusal = refusal(failure);
                    // The reason may name texts of the client.
                    String reason = PlainText.of(String.valueOf(refusal.getMessage()));
                    failures.tell(
                            route.getEgress().getDestination(),
                            reason,
                            more -> LogLine.info(LOG)
                                    .circuit(circuit)
                                    .log("circuit {} cannot be routed here: {}{}", circuit, reason, more));
                    return RouteResult.failure(
                            circuit.value(), route.getAttempt(), refusal.error(), refusal.getMessage());
                })
                .thenApply(result -> Optional.of(result.toMessage()));
    }

    /** The host's end, if the route asks for a new one. */
    private Optional<XgressAddress> toDial(Route route) {
        return Optional.of(route.getEgress().getAddress())
                .filter(address -> !address.isEmpty())
                .map(XgressAddress::new)
                .filter(address -> !forwarder.has(address));
    }

    /** Updates the forwarding tables. If that fails, ends the new end, because no Unroute would find it. */
    private void install(
            ControllerId controller,
            CircuitId circuit,
            Route route,
            List<Forward> forwards,
            Optional<XgressAddress> dialed) {
        try {
            if (dialed.isPresent() && !dialing.remove(circuit, dialed.get())) {
                throw new RouteException(
                        RouteErrorCode.GENERIC, "a later attempt to create circuit " + circuit + " has started");
            }
            forwarder.route(circuit, controller, forwards, route.getTagsMap());
        } catch (RouteException e) {
            dialed.ifPresent(forwarder::discard);
            throw e;
        }
    }

    /** Removes a circuit. Ignores unreadable messages. */
    public void unroute(ControllerId controller, Message message) {
        try {
            Unroute unroute = Unroute.parseFrom(message.body().toArrayUnsafe());
            CircuitId circuit = new CircuitId(unroute.getCircuitId());
            PathNotice notice = PathNotice.of(
                    message.headers().uint8(EdgeHeader.PATH_NOTICE).orElse(0));
            if (notice != null) {
                forwarder.tell(circuit, notice);
            }
            forwarder.unroute(circuit, unroute.getNow());
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            LOG.warn("unroute from {} cannot be read: {}", controller, Cause.text(e));
        }
    }

    private CompletionStage<PeerData> dialFirst(ControllerId controller, CircuitId circuit, Route route) {
        Optional<String> stale = lease.refusal();
        if (stale.isPresent()) {
            // With this code the controller's next attempt prefers a host at another router.
            return refused(RouteErrorCode.RESOURCES_NOT_AVAILABLE, stale.get());
        }
        if (!route.hasEgress()) {
            return CompletableFuture.completedFuture(PeerData.EMPTY);
        }
        Route.Egress egress = route.getEgress();
        if (egress.getAddress().isEmpty()) {
            return refused(RouteErrorCode.GENERIC, "route of circuit " + circuit + " has an egress without an address");
        }
        XgressAddress address = new XgressAddress(egress.getAddress());
        if (forwarder.has(address)) {
            // This reroutes a circuit that ends here and was dialed before.
            return CompletableFuture.completedFuture(PeerData.EMPTY);
        }
        EgressDialer dialer = dialers.get(egress.getBinding());
        if (dialer == null) {
            return refused(
                    RouteErrorCode.MISCONFIGURED_TERMINATOR,
                    "binding '" + egress.getBinding() + "' (expected: one of " + dialers.keySet() + ")");
        }
        String service = EgressDial.service(route.getTagsMap(), egress.getDestination());
        if (!dials.take(service)) {
            return refused(
                    RouteErrorCode.RESOURCES_NOT_AVAILABLE,
                    "this router has too many pending dials for this service: try again later");
        }
        Map<Integer, byte[]> peerData = new HashMap<>();
        egress.getPeerDataMap().forEach((id, value) -> peerData.put(id, value.toByteArray()));
        PeerData received = PeerData.ofBytes(peerData);
        Span span = tracer.start("dial host", SpanKind.SERVER, TraceHeader.of(received))
                .with("ziti.circuit", circuit.value());
        try {
            return dialer.dial(new EgressDial(
                            circuit,
                            address,
                            egress.getDestination(),
                            TraceHeader.below(span, received),
                            controller,
                            route.getTagsMap(),
                            deadline(route.getTimeout())))
                    .whenComplete((_, failure) -> {
                        dials.giveBack(service);
                        span.end(failure == null ? null : refusal(failure).getMessage());
                    });
        } catch (RuntimeException e) {
            dials.giveBack(service);
            span.end(Cause.text(e));
            return CompletableFuture.failedFuture(e);
        }
    }

    private Instant deadline(long nanosLeft) {
        Duration left =
                nanosLeft <= 0 || nanosLeft > MAX_DURATION.toNanos() ? MAX_DURATION : Duration.ofNanos(nanosLeft);
        return clock.instant().plus(left);
    }

    private static List<Forward> forwards(Route route) {
        List<Forward> forwards = new ArrayList<>(route.getForwardsCount());
        for (Route.Forward forward : route.getForwardsList()) {
            Forward.Kind kind = switch (forward.getDstType()) {
                case START -> Forward.Kind.START;
                case END -> Forward.Kind.END;
                case LINK -> Forward.Kind.LINK;
                case UNRECOGNIZED ->
                    throw new IllegalArgumentException(
                            "destination type " + forward.getDstTypeValue() + " (expected: 0 to 2)");
            };
            forwards.add(new Forward(
                    new XgressAddress(forward.getSrcAddress()), new XgressAddress(forward.getDstAddress()), kind));
        }
        return forwards;
    }

    private static CompletionStage<PeerData> refused(RouteErrorCode code, String text) {
        return CompletableFuture.failedFuture(new RouteException(code, text));
    }

    private static RouteException refusal(Throwable failure) {
        Throwable cause = Cause.of(failure);
        return cause instanceof RouteException refusal
                ? refusal
                : new RouteException(RouteErrorCode.GENERIC, Cause.text(cause), cause);
    }
}
