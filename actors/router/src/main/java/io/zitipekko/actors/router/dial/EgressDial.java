package io.zitipekko.actors.router.dial;

import io.zitipekko.actors.router.ControllerId;
import io.zitipekko.transport.control.PeerData;
import io.zitipekko.transport.xgress.CircuitId;
import io.zitipekko.transport.xgress.XgressAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/**
 * A terminator to dial (Route.egress).
 *
 * @param address address of the circuit's end at this router
 * @param destination address of the terminator
 * @param peerData data from the dialing side
 * @param owner controller that sent the route
 * @param deadline time at which the controller stops waiting
 */
public record EgressDial(
        CircuitId circuit,
        XgressAddress address,
        String destination,
        PeerData peerData,
        ControllerId owner,
        Map<String, String> tags,
        Instant deadline) {
    public EgressDial {
        tags = Map.copyOf(tags);
    }

    /** The service's id. */
    public String service() {
        return service(tags, destination);
    }

    /** Controllers name the service in a tag, as {@code ID} or {@code INSTANCE@ID}. */
    public static String service(Map<String, String> tags, String destination) {
        String addressed = tags.getOrDefault("serviceId", "");
        return addressed.isEmpty() ? destination : addressed.substring(addressed.lastIndexOf('@') + 1);
    }

    /** The time until the deadline, never negative. */
    public Duration left(Instant now) {
        Duration left = Duration.between(now, deadline);
        return left.isNegative() ? Duration.ZERO : left;
    }
}
