package io.zitipekko.transport.channel;

/**
 * Receives the messages of a channel. Called on the thread of the receiving underlay, which makes one call at a time.
 */
public interface ChannelHandler {
    /**
     * Handles a message. Heartbeats, latency probes that the channel answers itself, and the replies of
     * {@link Channel#request} do not arrive here. Must not block. An exception closes the channel.
     */
    void onMessage(Message message);

    /** The peer has sent a latency probe, which the channel answers. An idle SDK gives no other sign of life. */
    default void onProbe() {}

    /** An underlay joined or was lost. The channel lives on. */
    default void onUnderlaysChanged() {}

    /** Reports a measured round-trip time, such as that of an answered heartbeat. */
    default void onLatency(java.time.Duration roundTrip) {}

    /** Called exactly once, after the last {@link #onMessage}. */
    void onClosed(String reason);
}
