package io.zitipekko.actors.router.edge;

import io.zitipekko.actors.router.circuit.SdkEnd;
import io.zitipekko.transport.channel.Message;
import io.zitipekko.transport.edge.EdgeContentType;
import java.util.function.Consumer;

/**
 * Holds a connection id until its circuit is open. If the SDK gives up earlier, it frees the id, and the circuit finds
 * nothing. If the right to dial is lost meanwhile, the Connect is answered at once.
 */
final class PendingConnection implements SdkEnd {
    private final EdgeConnection connection;
    private final int connId;
    private final Consumer<String> refuse;

    /** @param refuse answers the SDK's Connect, and gets the text of the revocation */
    PendingConnection(EdgeConnection connection, int connId, Consumer<String> refuse) {
        this.connection = connection;
        this.connId = connId;
        this.refuse = refuse;
    }

    @Override
    public void onMessage(Message message) {
        if (message.contentType() == EdgeContentType.STATE_CLOSED) {
            connection.release(connId, this);
        }
    }

    @Override
    public void onChannelClosed() {
        connection.release(connId, this);
    }

    @Override
    public void revoke(String text) {
        if (connection.release(connId, this)) {
            refuse.accept(text);
        }
    }
}
