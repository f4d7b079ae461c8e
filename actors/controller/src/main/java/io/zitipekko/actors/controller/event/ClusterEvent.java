package io.zitipekko.actors.controller.event;

import io.zitipekko.actors.model.entity.Controller;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A change among the controllers of the network.
 *
 * @param eventType OpenZiti's name, e.g. {@code members.changed}
 * @param index newest change of the model at that time
 * @param peers the controllers that the event is about
 * @param leader only for {@code state.has_leader}
 */
public record ClusterEvent(Instant at, String eventType, long index, List<Peer> peers, Optional<String> leader)
        implements Event {
    public ClusterEvent {
        peers = List.copyOf(peers);
    }

    /**
     * A controller. Only its id is known before it has described itself.
     *
     * @param address the address for routers
     */
    public record Peer(
            String id,
            String address,
            String version,
            Map<String, List<Controller.ApiAddress>> apiAddresses,
            boolean preferredLeader) {}

    @Override
    public String namespace() {
        return "cluster";
    }
}
