package io.zitipekko.actors.router.control.datamodel;

import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.control.ControlContentType;
import io.zitipekko.transport.control.ControlHeader;

/**
 * Limits the change sets that wait for the data model, because controllers may send them faster than a small router
 * applies them. Pausing the channel would also stop the dials that come over it. Thread-safe.
 */
final class Backlog {
    private static final long BYTES = 16L << 20;
    /** Memory of a message without its body. */
    private static final int HEAD = 512;

    /** The fate of an arrived message. */
    enum Fate {
        WAITS,
        /** The first message without room. Its subscription is useless from here on. */
        DROPPED_FIRST,
        DROPPED
    }

    private long bytes;
    private boolean full;

    synchronized Fate arrived(Message message) {
        if (!isDroppable(message)) {
            return Fate.WAITS;
        }
        if (full) {
            return Fate.DROPPED;
        }
        full = bytes > 0 && bytes + size(message) > BYTES;
        if (full) {
            return Fate.DROPPED_FIRST;
        }
        bytes += size(message);
        return Fate.WAITS;
    }

    /** A message that waited is about to be applied. */
    synchronized void taken(Message message) {
        if (isDroppable(message)) {
            bytes -= size(message);
        }
    }

    /** Lets change sets wait again, for a new subscription. */
    synchronized void reopen() {
        full = false;
    }

    private static long size(Message message) {
        return HEAD + message.body().size();
    }

    /**
     * A new subscription brings the changes of the old one again, but not keys and the news that this router is
     * disabled. These belong to no subscription. A snapshot comes only once for each subscription.
     */
    private static boolean isDroppable(Message message) {
        return message.contentType() == ControlContentType.DATA_STATE_CHANGE_SET
                && message.headers()
                        .string(ControlHeader.DATA_MODEL_SUBSCRIPTION_ID)
                        .isPresent();
    }
}
