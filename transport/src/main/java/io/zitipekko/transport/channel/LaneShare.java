package io.zitipekko.transport.channel;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Lets many senders share one lane of a channel evenly. Each sender may have at most {@value #MAX_HELD} bytes in the
 * lane and adds more only when its own messages leave. Further messages wait at the sender, where its own flow control
 * sees them. Each instance serves one sending thread at a time; apart from that it is thread-safe.
 */
public final class LaneShare {
    /** The next message is refused when this many bytes of the sender are in the lane. */
    public static final int MAX_HELD = 256 << 10;

    private static final int LOW_WATER = MAX_HELD / 2;
    /** Memory counted for each message in addition to its body. */
    private static final int MESSAGE_COST = 256;

    private final Channel channel;
    private final Lane lane;
    private final Runnable onRoom;
    private final AtomicInteger held = new AtomicInteger();
    /** Set when a message is refused at the limit. The code that clears it runs {@code onRoom}. */
    private final AtomicBoolean atBound = new AtomicBoolean();
    /**
     * Whether this sender waits for the lane. It waits at most once; otherwise it would be served more often than
     * others.
     */
    private final AtomicBoolean inTurn = new AtomicBoolean();

    /**
     * @param onRoom runs after a refusal when a message may fit again or the channel has closed. It may run on any
     *     thread, before {@link #offer} has returned, and sometimes without need. It must not block
     */
    public LaneShare(Channel channel, Lane lane, Runnable onRoom) {
        this.channel = channel;
        this.lane = lane;
        this.onRoom = onRoom;
    }

    /**
     * Queues a message. Returns false when the message must wait. On a closed channel it drops the message and returns
     * true.
     */
    public boolean offer(Message message) {
        if (held.get() >= MAX_HELD) {
            atBound.set(true);
            // Messages taken from here on see the flag. This second look counts those taken before.
            if (held.get() >= LOW_WATER || !atBound.compareAndSet(true, false)) {
                return false;
            }
        }
        int size = message.content().size() + MESSAGE_COST;
        held.addAndGet(size);
        if (channel.offer(lane, message, () -> taken(size))) {
            return true;
        }
        held.addAndGet(-size);
        if (channel.isClosed()) {
            return true;
        }
        if (inTurn.compareAndSet(false, true)) {
            channel.whenWritable(lane, this::itsTurn);
        }
        return false;
    }

    private void itsTurn() {
        inTurn.set(false);
        onRoom.run();
    }

    private void taken(int size) {
        if (held.addAndGet(-size) < LOW_WATER && atBound.compareAndSet(true, false)) {
            onRoom.run();
        }
    }
}
