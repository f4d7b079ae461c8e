package io.zitipekko.transport.verified;

import io.zitipekko.transport.refusal.PlainText;
import io.zitipekko.transport.secret.KeyExchange;
import io.zitipekko.transport.secret.NoiseHandshake;
import java.nio.ByteBuffer;
import org.apache.pekko.util.ByteString;

/** A message between the ends, in the host's answer to the dial or as one payload. Its first byte tells its kind. */
sealed interface Step {
    int MAX_BYTES = 32 << 10;
    int MAX_REASON = 1000;

    byte RECORDS = 1;
    byte ACCEPTED = 2;
    byte REFUSED = 3;
    byte RESUMED = 4;

    ByteString encoded();

    /** One flight of the TLS handshake. */
    record Records(ByteString bytes) implements Step {
        @Override
        public ByteString encoded() {
            return ByteString.fromInts(RECORDS).concat(bytes);
        }
    }

    /**
     * The host's acceptance after a TLS handshake.
     *
     * @param hostKey an X25519 key for this connection only
     */
    record Accepted(long id, ByteString hostKey, ByteString mac) implements Step {
        static final int BYTES = Long.BYTES + KeyExchange.PUBLIC_KEY_BYTES + FirstDial.MAC_BYTES;

        @Override
        public ByteString encoded() {
            return ByteString.fromArrayUnsafe(ByteBuffer.allocate(1 + BYTES)
                    .put(ACCEPTED)
                    .putLong(id)
                    .put(hostKey.toArray())
                    .put(mac.toArray())
                    .array());
        }
    }

    /**
     * The host's acceptance of a ticket.
     *
     * @param message the second Noise message, with an empty payload
     */
    record Resumed(long session, ByteString message) implements Step {
        static final int BYTES = Long.BYTES + NoiseHandshake.MESSAGE_BYTES;

        @Override
        public ByteString encoded() {
            return ByteString.fromArrayUnsafe(ByteBuffer.allocate(1 + BYTES)
                    .put(RESUMED)
                    .putLong(session)
                    .put(message.toArray())
                    .array());
        }
    }

    /** Not authenticated: a router can refuse any dial anyway. */
    record Refused(String reason) implements Step {
        @Override
        public ByteString encoded() {
            return ByteString.fromInts(REFUSED)
                    .concat(ByteString.fromString(reason).take(MAX_REASON));
        }
    }

    /** Whether a host has sent a step in place of a classic public key. */
    static boolean isAnswer(byte[] publicKey) {
        return publicKey.length > KeyExchange.PUBLIC_KEY_BYTES;
    }

    /** @throws VerificationException if the bytes are no step */
    static Step parse(ByteString bytes) {
        int kind = bytes.isEmpty() || bytes.size() > MAX_BYTES ? 0 : bytes.apply(0);
        ByteString body = bytes.drop(1);
        if (kind == RECORDS) {
            return new Records(body);
        }
        if (kind == ACCEPTED && body.size() == Accepted.BYTES) {
            return new Accepted(
                    body.asByteBuffer().getLong(),
                    body.drop(Long.BYTES).take(KeyExchange.PUBLIC_KEY_BYTES),
                    body.takeRight(FirstDial.MAC_BYTES));
        }
        if (kind == RESUMED && body.size() == Resumed.BYTES) {
            return new Resumed(body.asByteBuffer().getLong(), body.drop(Long.BYTES));
        }
        if (kind == REFUSED) {
            return new Refused(body.take(MAX_REASON).utf8String());
        }
        throw new VerificationException("verification failed: a malformed message of " + bytes.size() + " bytes");
    }

    /** @throws VerificationException if this is another kind of step */
    default <T extends Step> T as(Class<T> expected) {
        if (expected.isInstance(this)) {
            return expected.cast(this);
        }
        throw new VerificationException(
                this instanceof Refused refused
                        ? "the other end refused: " + PlainText.of(refused.reason())
                        : "verification failed: a message is out of order");
    }
}
