package io.zitipekko.sdk.edge;

import io.zitipekko.transport.secret.SecretStream;
import io.zitipekko.transport.secret.SecretStreamException;
import io.zitipekko.transport.secret.SessionKeys;
import java.util.Optional;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** Both directions of a connection's end-to-end encryption (protocol/02 section 15). Not thread-safe. */
final class ConnectionCipher implements AutoCloseable {
    private final SessionKeys keys;
    private final SecretStream.Encryptor encryptor;
    // Null until the peer's header has arrived.
    private SecretStream.@Nullable Decryptor decryptor;

    ConnectionCipher(SessionKeys keys) {
        this.keys = keys;
        this.encryptor = new SecretStream.Encryptor(keys);
    }

    /** The first payload for the peer. */
    ByteString header() {
        return encryptor.header();
    }

    ByteString encrypt(ByteString plain) {
        return encryptor.encrypt(plain);
    }

    boolean takesLongMessages() {
        return encryptor.takesLongMessages();
    }

    /** The last payload for the peer; empty for a classic connection. */
    Optional<ByteString> end() {
        return keys.marksEnd() ? Optional.of(encryptor.end()) : Optional.empty();
    }

    /** Whether the connection is verified, and the peer's last payload has not arrived. */
    boolean awaitsEnd() {
        return keys.marksEnd() && (decryptor == null || !decryptor.hasEnded());
    }

    /**
     * The plain text of the peer's next payload; empty for its header, and for an empty payload.
     *
     * @throws SecretStreamException when the payload is altered or out of order
     */
    ByteString decrypt(ByteString payload) {
        if (payload.isEmpty()) {
            return payload;
        }
        if (decryptor != null) {
            return decryptor.decrypt(payload);
        }
        decryptor = new SecretStream.Decryptor(keys, payload);
        encryptor.follow(decryptor);
        keys.close();
        return ByteString.emptyByteString();
    }

    /** Wipes all keys. */
    @Override
    public void close() {
        keys.close();
        encryptor.close();
        if (decryptor != null) {
            decryptor.close();
        }
    }
}
