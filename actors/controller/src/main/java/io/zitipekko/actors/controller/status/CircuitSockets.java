package io.zitipekko.actors.controller.status;

import io.zitipekko.transport.control.ControlHeader;
import io.zitipekko.transport.control.PeerData;

/**
 * The sockets at both ends of a circuit, as its routers have told. A text is empty if its router did not tell it, for
 * example for an SDK.
 *
 * @param initiatorLocal the router's side of the client's connection
 * @param initiatorRemote the client's side of its connection
 * @param terminatorLocal the router's side of the connection to the server
 * @param terminatorRemote the server
 */
public record CircuitSockets(
        String initiatorLocal, String initiatorRemote, String terminatorLocal, String terminatorRemote) {
    public static final CircuitSockets UNKNOWN = new CircuitSockets("", "", "", "");

    /**
     * @param client data that came with the dial
     * @param host data that the host's router has answered
     */
    public static CircuitSockets of(PeerData client, PeerData host) {
        return new CircuitSockets(
                client.string(ControlHeader.INITIATOR_LOCAL_ADDRESS).orElse(""),
                client.string(ControlHeader.INITIATOR_REMOTE_ADDRESS).orElse(""),
                host.string(ControlHeader.TERMINATOR_LOCAL_ADDRESS).orElse(""),
                host.string(ControlHeader.TERMINATOR_REMOTE_ADDRESS).orElse(""));
    }
}
