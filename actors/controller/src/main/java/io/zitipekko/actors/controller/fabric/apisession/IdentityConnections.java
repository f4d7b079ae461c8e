package io.zitipekko.actors.controller.fabric.apisession;

import io.zitipekko.actors.controller.event.EventBus;
import io.zitipekko.actors.controller.event.access.ConnectEvent;
import io.zitipekko.actors.controller.event.access.SdkEvent;
import io.zitipekko.actors.model.id.EntityId;
import io.zitipekko.actors.model.id.IdentityId;
import io.zitipekko.actors.model.id.RouterId;
import io.zitipekko.transport.control.proto.edge.ConnectEvents;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The identities with a connection to each router, as the routers report them (20415). Readers need no lock. */
public final class IdentityConnections {
    /** Maximum number of connected identities that a router may report. */
    private static final int MAX_PER_ROUTER = 1_000_000;

    private final EventBus events;
    private final InstantSource clock;
    private final Map<RouterId, Set<IdentityId>> byRouter = new ConcurrentHashMap<>();

    public IdentityConnections(EventBus events, InstantSource clock) {
        this.events = events;
        this.clock = clock;
    }

    /** Applies a report. A full report replaces everything known about the router. */
    public void reported(RouterId router, ConnectEvents report) {
        Set<IdentityId> ofRouter = byRouter.computeIfAbsent(router, r -> ConcurrentHashMap.newKeySet());
        Set<IdentityId> listed = new HashSet<>();
        for (ConnectEvents.IdentityConnectEvents event : report.getEventsList()) {
            String text = event.getIdentityId();
            if (text.isBlank() || text.length() > EntityId.MAX_LENGTH) {
                continue;
            }
            IdentityId identity = new IdentityId(text);
            if (event.getIsConnected()) {
                listed.add(identity);
                connected(ofRouter, identity);
            } else {
                disconnected(ofRouter, identity);
            }
            for (ConnectEvents.ConnectDetails detail : event.getConnectTimesList()) {
                events.publish(new ConnectEvent(
                        Instant.ofEpochMilli(detail.getConnectTime()),
                        identity,
                        router,
                        detail.getSrcAddr(),
                        detail.getDstAddr()));
            }
        }
        if (report.getFullState()) {
            for (IdentityId identity : Set.copyOf(ofRouter)) {
                if (!listed.contains(identity)) {
                    disconnected(ofRouter, identity);
                }
            }
        }
    }

    /** Whether any router has a connection of this identity. */
    public boolean isConnected(IdentityId identity) {
        return byRouter.values().stream().anyMatch(s -> s.contains(identity));
    }

    /** The identities with a connection to this router. */
    public Set<IdentityId> of(RouterId router) {
        return Set.copyOf(byRouter.getOrDefault(router, Set.of()));
    }

    /** The router's control channel has closed, so its connections are unknown. */
    public void routerGone(RouterId router) {
        Set<IdentityId> ofRouter = byRouter.remove(router);
        if (ofRouter != null) {
            Set.copyOf(ofRouter).forEach(identity -> disconnected(ofRouter, identity));
        }
    }

    private void connected(Set<IdentityId> ofRouter, IdentityId identity) {
        boolean before = isConnected(identity);
        if (ofRouter.size() < MAX_PER_ROUTER && ofRouter.add(identity) && !before) {
            events.publish(new SdkEvent(clock.instant(), "sdk-online", identity));
        }
    }

    private void disconnected(Set<IdentityId> ofRouter, IdentityId identity) {
        if (ofRouter.remove(identity) && !isConnected(identity)) {
            events.publish(new SdkEvent(clock.instant(), "sdk-offline", identity));
        }
    }
}
