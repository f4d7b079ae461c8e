package io.zitipekko.sdk.dial;

import io.zitipekko.transport.verified.VerifiedPeer;
import java.util.Optional;

/**
 * Properties of a connection that this application has dialed.
 *
 * @param service name of the service
 * @param router name of the edge router through which the connection goes
 * @param circuitId id of the circuit in the network; empty when the router did not send it
 * @param encrypted whether the traffic is encrypted from end to end
 * @param ownFlowControl whether the connection is itself the end of its circuit, see {@link DialOptions#ownFlowControl}
 * @param verifiedHost the identity that has proved to be the host; empty unless the connection is verified
 */
public record OutgoingConnection(
        String service,
        String router,
        String circuitId,
        boolean encrypted,
        boolean ownFlowControl,
        Optional<VerifiedPeer> verifiedHost) {
    /** A connection that is not verified. */
    public OutgoingConnection(
            String service, String router, String circuitId, boolean encrypted, boolean ownFlowControl) {
        this(service, router, circuitId, encrypted, ownFlowControl, Optional.empty());
    }
}
