package io.zitipekko.sdk.edge;

import io.zitipekko.sdk.Internal;

/** How the elements of a stream become payloads. The wire does not tell them apart, so the peers must agree. */
@Internal
public enum Framing {
    /** A long element is split. */
    BYTES,
    /** Each element is one payload. */
    DATAGRAMS
}
