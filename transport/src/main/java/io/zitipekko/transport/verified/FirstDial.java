package io.zitipekko.transport.verified;

import io.zitipekko.transport.secret.KeyDerivation;
import io.zitipekko.transport.secret.SessionKeys;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import org.apache.pekko.util.ByteString;

/**
 * The result of a TLS handshake. Its exporter yields a secret for the one connection that carried the handshake. The
 * host's acceptance and the stream keys are derived from it by HKDF-Expand (RFC 5869). Immutable.
 */
final class FirstDial {
    static final int SECRET_BYTES = 32;
    static final int MAC_BYTES = 16;

    /** For later dials. Its PSK is independent of this secret. */
    final Session session;

    private final byte[] secret;
    private final byte[] terms;

    FirstDial(byte[] exported, byte[] terms, Session session) {
        this.secret = exported.clone();
        this.terms = terms;
        this.session = session;
    }

    Step.Accepted acceptance(byte[] hostKey) {
        return new Step.Accepted(
                ByteBuffer.wrap(KeyDerivation.expand(secret, "id")).getLong(),
                ByteString.fromArray(hostKey),
                ByteString.fromArray(KeyDerivation.expand(secret, "accept", terms, hostKey), 0, MAC_BYTES));
    }

    boolean isGenuine(Step.Accepted answer) {
        return MessageDigest.isEqual(
                answer.encoded().toArray(),
                acceptance(answer.hostKey().toArray()).encoded().toArray());
    }

    /** The keys of the connection. Closes those of its X25519 exchange. */
    SessionKeys keys(SessionKeys exchanged) {
        return exchanged.verified(key -> KeyDerivation.expand(secret, "stream", terms, key));
    }
}
