package io.zitipekko.sdk.edge;

import io.zitipekko.sdk.Internal;

/** What a failed attempt says about a node. */
@Internal
public enum AttemptFailure {
    /** There was no TCP connection: the path is lost, or the node is down. Further attempts cost it nothing. */
    UNREACHED,
    /** The node has refused without delay, so it has time to spare. It may be starting. */
    REFUSED,
    /** The node has turned the attempt away, or has been slow. */
    BUSY
}
