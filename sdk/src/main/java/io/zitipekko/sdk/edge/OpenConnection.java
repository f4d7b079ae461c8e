package io.zitipekko.sdk.edge;

import io.zitipekko.sdk.Internal;
import io.zitipekko.transport.secret.SessionKeys;
import org.jspecify.annotations.Nullable;

/**
 * An established connection that waits for its stream.
 *
 * @param keys null without end-to-end encryption
 */
@Internal
public record OpenConnection(EdgeConnection connection, @Nullable SessionKeys keys) {
    /** Closes a connection that gets no stream, and wipes its keys. */
    public void close(String reason) {
        connection.close(reason);
        if (keys != null) {
            keys.close();
        }
    }
}
