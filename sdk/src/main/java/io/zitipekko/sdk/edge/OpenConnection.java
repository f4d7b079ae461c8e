package io.zitipekko.sdk.edge;

import io.zitipekko.sdk.Internal;
import io.zitipekko.transport.memory.Body;
import io.zitipekko.transport.secret.SecretStreamFlow;
import io.zitipekko.transport.secret.SessionKeys;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * An established connection that waits for its stream.
 *
 * @param keys null without end-to-end encryption
 * @param received the peer's first payload if it has been read already; otherwise empty
 */
@Internal
public record OpenConnection(
        EdgeConnection connection, @Nullable SessionKeys keys, ByteString received) {
    public OpenConnection(EdgeConnection connection, @Nullable SessionKeys keys) {
        this(connection, keys, ByteString.emptyByteString());
    }

    /** Closes a connection that gets no stream, and wipes its keys. Call it once. */
    public void close(String reason) {
        if (keys != null) {
            SecretStreamFlow.withoutData(keys).forEach(payload -> connection.write(Body.of(payload)));
        }
        connection.close(reason);
    }
}
