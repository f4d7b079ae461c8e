package io.zitipekko.actors.router.dial;

import io.zitipekko.transport.control.PeerData;
import io.zitipekko.transport.control.RouteException;
import java.util.concurrent.CompletionStage;

/** Dials the terminators of one binding. */
public interface EgressDialer {
    /** The name of the binding in routes, e.g. {@code transport}. */
    String binding();

    /**
     * Dials a terminator. Completes with the peer data for the initiator when the other side has accepted. By then the
     * circuit's end is registered with the forwarder under {@link EgressDial#address}. Fails with
     * {@link RouteException} and then leaves nothing behind.
     */
    CompletionStage<PeerData> dial(EgressDial dial);

    /**
     * Whether this router can serve a terminator that a controller assigns to it (protocol/03 section 10, message
     * 1041).
     */
    CompletionStage<TerminatorState> validate(String terminatorId, String destination);
}
