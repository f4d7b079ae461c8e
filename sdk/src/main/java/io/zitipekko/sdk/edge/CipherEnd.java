package io.zitipekko.sdk.edge;

import io.zitipekko.sdk.ZitiException;
import io.zitipekko.transport.secret.Incoming;
import io.zitipekko.transport.secret.SecretStreamException;
import io.zitipekko.transport.secret.SecretStreamFlow;
import io.zitipekko.transport.secret.SessionKeys;
import org.jspecify.annotations.Nullable;

/** What the encryption stage must know of a connection of the SDK. Not thread-safe. */
final class CipherEnd implements Incoming.End {
    /** The most that UDP carries over IPv4. */
    static final int MAX_DATAGRAM_LENGTH = 65_507;

    private final EdgeConnection connection;
    private final @Nullable SessionKeys keys;
    private final Framing framing;
    private @Nullable PayloadSize payloadSize;

    CipherEnd(OpenConnection open, Framing framing) {
        this.connection = open.connection();
        this.keys = open.keys();
        this.framing = framing;
    }

    @Override
    public @Nullable SessionKeys keys() {
        return keys;
    }

    @Override
    public int nextLength(int waiting, boolean takesLong) {
        if (framing == Framing.DATAGRAMS) {
            if (waiting > MAX_DATAGRAM_LENGTH) {
                throw new IllegalArgumentException(
                        "datagram of " + waiting + " bytes (expected: at most " + MAX_DATAGRAM_LENGTH + ")");
            }
            return waiting;
        }
        // In data mode the routers' buffers are made for short payloads.
        if (waiting <= SecretStreamFlow.CHUNK || !takesLong || !(connection instanceof CircuitConnection circuit)) {
            return Math.min(waiting, SecretStreamFlow.CHUNK);
        }
        long now = connection.edge.timer().nanoTime();
        if (payloadSize == null) {
            payloadSize = new PayloadSize(connection.edge.sent);
        }
        return payloadSize.next(waiting, circuit.end().window(), now);
    }

    @Override
    public boolean carriesDatagrams() {
        return framing == Framing.DATAGRAMS;
    }

    @Override
    public boolean dropsPayloads() {
        return connection.dropsWrites;
    }

    @Override
    public boolean endsByFailure() {
        return false;
    }

    @Override
    public RuntimeException truncated() {
        ZitiException failure = new ZitiException(
                connection.name() + ": " + SecretStreamException.truncated().getMessage());
        // The peer must not take its data for complete either.
        connection.abort(EdgeConnectionFlow.FAILED);
        return failure;
    }
}
