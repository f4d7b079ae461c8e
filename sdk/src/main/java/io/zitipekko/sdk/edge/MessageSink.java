package io.zitipekko.sdk.edge;

import io.zitipekko.sdk.Internal;
import io.zitipekko.transport.channel.Message;

/** Receives the messages of one connection id. Called on the channel's thread, so it must not block. */
@Internal
public interface MessageSink {
    /** Type in inspections: a dialed or accepted connection. */
    int TYPE_DIAL = 1;
    /** Type in inspections: a listener. */
    int TYPE_BIND = 2;

    void onMessage(Message message);

    /**
     * New dials and binds no longer use the channel, although it is open: its router drains, or it went silent and
     * another one works or the router cannot be reached. Called at most once, on any thread.
     */
    default void onSuperseded() {}

    /** The channel has gone silent, although its router may only be overloaded. Called once for each silence, on any thread. */
    default void onSilence() {}

    /** The channel is closed. Called once, as the last method. */
    void onChannelClosed(String reason);

    /** {@link #TYPE_DIAL} or {@link #TYPE_BIND}. */
    int inspectType();
}
