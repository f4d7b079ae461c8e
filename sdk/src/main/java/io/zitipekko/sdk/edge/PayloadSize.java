package io.zitipekko.sdk.edge;

import io.zitipekko.transport.secret.SecretStream;
import io.zitipekko.transport.secret.SecretStreamFlow;

/**
 * Chooses the longest plain text of a payload, for a peer that takes long ones. They cost less for each byte, but nothing
 * overtakes one on the line. So only a connection that is fast at the moment gets them. Not thread-safe.
 */
final class PayloadSize {
    private static final long INTERVAL_NANOS = 200_000_000;
    /** 25 MB/s, at which a long payload takes 5 ms. Buffers alone do not take this much at once. */
    private static final long FAST_BYTES = 5_000_000;

    private long since;
    private long bytes;
    private boolean fast;

    PayloadSize(long now) {
        since = now;
    }

    /** The length of the next payload, which counts as sent. */
    int next(int waiting, long now) {
        if (now - since >= INTERVAL_NANOS) {
            fast = bytes >= FAST_BYTES && now - since < 2 * INTERVAL_NANOS;
            since = now;
            bytes = 0;
        }
        int length = Math.min(waiting, fast ? SecretStream.LONG_MESSAGE : SecretStreamFlow.CHUNK);
        bytes += length;
        return length;
    }
}
