package io.zitipekko.transport.channel;

import io.zitipekko.transport.channel.hello.UnderlayInfo;
import io.zitipekko.transport.tls.TlsPeer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.jspecify.annotations.Nullable;

/**
 * A logical session with one peer. One underlay carries it or, when it is grouped, several (protocol/01). Every method
 * may be called from any thread and none blocks. The channel keeps the body of a message without copying it, so callers
 * must not change it afterwards.
 */
public interface Channel {
    /** The connection id settled in the handshake. It names the group on this node. */
    String connectionId();

    /** The first underlay's Hello (acceptor side) or the Result that answered ours (dialer side). */
    Message handshake();

    /** The peer of the first underlay. */
    TlsPeer peer();

    /** The underlays that are connected now, oldest first. */
    List<UnderlayInfo> underlays();

    /**
     * Queues a control-plane message. It finds room behind all data that {@link #offer} has queued. If even this room is
     * full, the peer does not read. The channel then closes with that reason and this method returns {@code false}, as
     * it does for a closed channel.
     */
    boolean send(Lane lane, Message message);

    /**
     * Queues a data-plane message if the lane has room. Returns {@code false} when the lane is full (see
     * {@link #whenWritable}), while other senders wait for room, and when the channel is closed.
     */
    boolean offer(Lane lane, Message message);

    /**
     * Queues a data-plane message like {@link #offer(Lane, Message)}. Runs {@code taken} when an underlay takes the
     * message from the queue for writing, or when the channel closes before that. {@code taken} must not block.
     */
    boolean offer(Lane lane, Message message, Runnable taken);

    /**
     * Runs {@code once} when the lane falls below its low-water mark or the channel closes, at once if either is true
     * already. Waiting callers are served one by one, the longest waiting first.
     */
    void whenWritable(Lane lane, Runnable once);

    /**
     * Sends a request and completes with its reply. Fails with a {@link java.util.concurrent.TimeoutException} when no
     * reply comes in time, and with a {@link ChannelClosedException} when the channel closes. Dependent stages run on
     * the underlay's thread and must not block.
     */
    CompletionStage<Message> request(Lane lane, Message message, Duration timeout);

    /**
     * Sends {@code answer} as the reply to {@code request}: sets header reply-for and copies the reflected header 128.
     */
    boolean reply(Lane lane, Message request, Message answer);

    /**
     * Sends the next heartbeat within about a second. {@link ChannelHandler#onLatency} then hears within another second
     * whether the peer lives.
     */
    default void hurryHeartbeat() {}

    /**
     * Call it when there is another sign that the peer is gone. Sends a heartbeat, and closes the channel unless any
     * message arrives within about five seconds. So a wrong doubt costs nothing.
     */
    default void doubt() {}

    /**
     * Stops reading and delivering on all underlays, until {@link #resumeReading} has been called as often as this
     * method. TCP then slows the peer down. A call from {@link ChannelHandler#onMessage} takes effect at once on that
     * underlay. Replies that {@link #request} waits for, and heartbeats, are not read either.
     */
    void pauseReading();

    void resumeReading();

    /** Shows all messages to {@code tap}, or to nobody again if it is null. Leaves out the heartbeats that this side sends. */
    void tap(@Nullable ChannelTap tap);

    /** The time since the last message has arrived, a probe or a heartbeat included. */
    default Duration quiet() {
        return Duration.ZERO;
    }

    /** Whether reading is paused. */
    boolean isPaused();

    /**
     * Closes all underlays. Each underlay first writes its queued messages, but waits no longer than a second for a
     * peer that does not read. Nothing more is delivered. Idempotent: {@link ChannelHandler#onClosed} receives the
     * reason of the first call.
     */
    void close(String reason);

    boolean isClosed();

    /** Completes when the channel is closed and its handler knows. Never fails. */
    CompletionStage<Done> closed();
}
