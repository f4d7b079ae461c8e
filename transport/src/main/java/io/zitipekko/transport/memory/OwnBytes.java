package io.zitipekko.transport.memory;

import org.apache.pekko.util.ByteString;

/**
 * Copies small message bodies before they wait in a queue. A received body is a slice of the chunk that it was read
 * with, up to 96 KiB. Without the copy a waiting body of a few bytes would keep the whole chunk in memory.
 */
public final class OwnBytes {
    /** Bodies of this size or more fill a third of their chunk or more, so a copy would cost more than it saves. */
    private static final int COPIED_BELOW = 32 << 10;

    private OwnBytes() {}

    /** The same bytes; short ones in memory of their own. */
    public static ByteString of(ByteString body) {
        return body.size() < COPIED_BELOW ? body.compact() : body;
    }
}
