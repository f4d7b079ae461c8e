package io.zitipekko.actors.router.forwarder;

import io.zitipekko.transport.channel.Message;

/**
 * The next hop of a circuit's messages: a link, an end of the circuit at this router, or an SDK that is itself the end.
 * Called on the thread that received the message, so it must not block.
 */
public interface Destination {
    /**
     * Takes a payload, acknowledgement or control message (1100, 1101, 1102).
     *
     * @return false when there is no room; the message was not taken
     */
    boolean offer(Message message);

    /**
     * Runs {@code once} when {@link #offer} may succeed again or this destination is closed, at once if either is true
     * already.
     */
    void whenWritable(Runnable once);
}
