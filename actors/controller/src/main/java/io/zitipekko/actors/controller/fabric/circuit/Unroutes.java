package io.zitipekko.actors.controller.fabric.circuit;

import io.zitipekko.actors.controller.cluster.ControllerCluster;
import io.zitipekko.actors.controller.cluster.ControllerMessage;
import io.zitipekko.actors.controller.cluster.WireName;
import io.zitipekko.actors.controller.fabric.PeerView;
import io.zitipekko.actors.controller.fabric.router.ConnectedRouter;
import io.zitipekko.actors.controller.fabric.router.RouterView;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.transport.xgress.CircuitId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Makes routers remove circuits. Routers do not answer an Unroute. One that is away does not get it, and one whose
 * connection has just broken does not read it. Such a router gets it again when it returns, because a circuit with both
 * ends there would outlive its right. If the router is connected to another controller, that one passes the Unroute on.
 * Thread-safe.
 */
public final class Unroutes {
    /** An Unroute for a router that is connected to the receiver, but not to the sender. */
    @WireName("Unroutes$PassOn")
    public record PassOn(String router, String circuit, boolean now) implements ControllerMessage {}

    /** A broken connection is noticed within half of this time. */
    private static final Duration READ_WITHIN = Duration.ofMinutes(1);
    /** The most circuits that are remembered for one router. */
    private static final int MAX_COUNT = 100_000;

    /**
     * An Unroute that the router may not have read.
     *
     * @param over the connection over which it was sent; null if there was none
     */
    private record Unsure(boolean now, @Nullable ConnectedRouter over, Instant at) {
        boolean isUnderWay() {
            return over != null && !over.isClosed();
        }
    }

    private final RouterView routers;
    private final CircuitTable circuits;
    private final RemoteCircuits remote;
    private final PeerView others;
    private final ControllerCluster cluster;
    private final InstantSource clock;
    /** In the order of sending. */
    private final Map<RouterId, LinkedHashMap<CircuitId, Unsure>> unsure = new ConcurrentHashMap<>();

    public Unroutes(
            RouterView routers,
            CircuitTable circuits,
            RemoteCircuits remote,
            PeerView others,
            ControllerCluster cluster,
            InstantSource clock) {
        this.routers = routers;
        this.circuits = circuits;
        this.remote = remote;
        this.others = others;
        this.cluster = cluster;
        this.clock = clock;
        cluster.receive(
                PassOn.class,
                (_, order) -> routers.get(new RouterId(order.router()))
                        .ifPresent(router -> router.unroute(new CircuitId(order.circuit()), order.now())));
    }

    /** @param now whether the router must not wait until buffered data has drained */
    void unroute(RouterId router, CircuitId circuit, boolean now) {
        Optional<ConnectedRouter> reached = routers.get(router).filter(r -> r.unroute(circuit, now));
        if (reached.isEmpty()) {
            others.controllerOf(router)
                    .ifPresent(other -> cluster.tell(other, new PassOn(router.value(), circuit.value(), now)));
        }
        // An end that has closed tells the other one over the links, too.
        if (reached.isEmpty() || now) {
            remember(router, circuit, new Unsure(now, reached.orElse(null), clock.instant()));
        }
    }

    private void remember(RouterId router, CircuitId circuit, Unsure unread) {
        unsure.compute(router, (_, known) -> {
            LinkedHashMap<CircuitId, Unsure> all = known == null ? new LinkedHashMap<>() : known;
            all.put(circuit, unread);
            if (all.size() > MAX_COUNT) {
                all.remove(all.keySet().iterator().next());
            }
            return all;
        });
    }

    /** Sends again what the router may not have read. A circuit that still goes on elsewhere keeps its entry until it ends. */
    void connected(RouterId router) {
        Map<CircuitId, Unsure> unread = unsure.remove(router);
        if (unread != null) {
            unread.forEach((circuit, sent) -> {
                if (sent.isUnderWay()
                        || circuits.get(circuit).isPresent()
                        || remote.get(circuit).isPresent()) {
                    remember(router, circuit, sent);
                } else {
                    unroute(router, circuit, sent.now());
                }
            });
        }
    }

    /**
     * Forgets what has been read, and sends the rest again to routers that are connected. Call this periodically.
     *
     * @param exists whether a router is in the model
     */
    void repeat(Predicate<RouterId> exists) {
        Instant before = clock.instant().minus(READ_WITHIN);
        // A copy, because each step removes its key and puts it back. A walk over the map itself may meet it again and
        // again.
        for (RouterId router : List.copyOf(unsure.keySet())) {
            Map<CircuitId, Unsure> left = unsure.computeIfPresent(router, (_, all) -> {
                all.values().removeIf(sent -> sent.isUnderWay() && sent.at().isBefore(before));
                return all.isEmpty() || !exists.test(router) ? null : all;
            });
            if (left != null && routers.get(router).isPresent()) {
                connected(router);
            }
        }
    }
}
