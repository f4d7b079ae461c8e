package io.zitipekko.actors.router.forwarder;

import io.zitipekko.transport.xgress.XgressAddress;

/**
 * One direction of a circuit through this router: messages from {@code source} go to {@code destination}
 * (Route.Forward).
 */
public record Forward(XgressAddress source, XgressAddress destination, Kind kind) {
    /** The kind of the destination. The wire number is the ordinal. */
    public enum Kind {
        /** The initiator's end at this router. It may register later. */
        START,
        /** The terminator's end at this router. It must exist already. */
        END,
        /** A link. It must exist already. */
        LINK
    }
}
