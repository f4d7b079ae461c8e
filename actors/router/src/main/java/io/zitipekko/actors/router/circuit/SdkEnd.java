package io.zitipekko.actors.router.circuit;

import io.zitipekko.transport.channel.Message;

/** The object behind a connection id on an SDK's channel. Called on the channel's threads, so it must not block. */
public interface SdkEnd {
    /** Handles a message with this connection id. */
    void onMessage(Message message);

    /** The SDK's channel is closed. */
    void onChannelClosed();

    /** The SDK has lost its permission. Ends the connection at once and sends the SDK this text. */
    void revoke(String text);
}
