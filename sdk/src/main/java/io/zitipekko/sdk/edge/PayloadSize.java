package io.zitipekko.sdk.edge;

import io.zitipekko.transport.secret.SecretStream;
import io.zitipekko.transport.secret.SecretStreamFlow;

/**
 * Chooses the longest plain text of a payload, for a peer that takes long ones. They cost less for each byte, but nothing
 * overtakes one on the line. So a connection gets them only while the line is fast, and it has a fair part of that. Not thread-safe.
 */
final class PayloadSize {
    /** 25 MB/s, at which a long payload takes 5 ms. Buffers alone do not take this much at once. */
    private static final long FAST_LINE = 5_000_000;

    private static final int LONG = 128 << 10;

    /** 100 MB/s, at which the longest payload takes less time than a long one on a fast line. */
    private static final long VERY_FAST_LINE = 4 * FAST_LINE;

    /** The receiver acknowledges two of the longest payloads at once. */
    private static final long MIN_WINDOW_FOR_MAX_PAYLOAD = 4L * SecretStream.LONG_MESSAGE;

    /** A connection may take a direct path, which is slower than that of the others. */
    private static final long FAIR_PART = FAST_LINE / 10;

    private final Rate line;
    private final Rate own = new Rate();

    /** Counts the bytes of each fifth of a second. Thread-safe. */
    static final class Rate {
        private static final long INTERVAL_NANOS = 200_000_000;

        private long since;
        private long bytes;
        private long before;

        /** The bytes of the last interval; 0 after a pause. */
        synchronized long at(long now) {
            if (now - since >= INTERVAL_NANOS || bytes + before == 0) {
                before = now - since < 2 * INTERVAL_NANOS ? bytes : 0;
                since = now;
                bytes = 0;
            }
            return before;
        }

        synchronized void add(int length) {
            bytes += length;
        }
    }

    /** @param line shared by the connections of a channel */
    PayloadSize(Rate line) {
        this.line = line;
    }

    /** The length of the next payload, which counts as sent. */
    int next(int waiting, long window, long now) {
        long ofLine = line.at(now);
        long ofConnection = own.at(now);
        int longest = ofConnection >= FAIR_PART && ofLine >= FAST_LINE ? LONG : SecretStreamFlow.CHUNK;
        if (ofConnection >= FAST_LINE && ofLine >= VERY_FAST_LINE && window >= MIN_WINDOW_FOR_MAX_PAYLOAD) {
            longest = SecretStream.LONG_MESSAGE;
        }
        int length = Math.min(waiting, longest);
        line.add(length);
        own.add(length);
        return length;
    }
}
