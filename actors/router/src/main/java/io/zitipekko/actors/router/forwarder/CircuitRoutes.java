package io.zitipekko.actors.router.forwarder;

import io.zitipekko.actors.router.ControllerId;
import io.zitipekko.transport.xgress.CircuitId;
import io.zitipekko.transport.xgress.XgressAddress;
import java.time.Duration;
import java.util.Map;

/**
 * A circuit at this router, for inspection.
 *
 * @param owner the controller that routed it
 * @param idle time since its last message
 * @param ways next address by source address
 * @param ends the kind of each address: {@code link}, {@code xgress} for an end at this router, or {@code missing}
 */
public record CircuitRoutes(
        CircuitId id,
        ControllerId owner,
        Duration idle,
        Map<XgressAddress, XgressAddress> ways,
        Map<XgressAddress, String> ends) {
    public CircuitRoutes {
        ways = Map.copyOf(ways);
        ends = Map.copyOf(ends);
    }
}
