package io.zitipekko.transport.verified;

import io.zitipekko.transport.secret.SessionKeys;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.apache.pekko.util.ByteString;

/**
 * The result of a TLS handshake. Its exporter yields a secret for the one connection that carried the handshake. The
 * host's acceptance and the stream keys are derived from it by HKDF-Expand (RFC 5869). Immutable.
 */
final class FirstDial {
    static final int SECRET_BYTES = 32;
    static final int MAC_BYTES = 16;

    private static final String HMAC = "HmacSHA256";

    /** For later dials. Its PSK is independent of this secret. */
    final Session session;

    private final SecretKeySpec secret;
    private final byte[] terms;

    FirstDial(byte[] exported, byte[] terms, Session session) {
        this.secret = new SecretKeySpec(exported, HMAC);
        this.terms = terms;
        this.session = session;
    }

    Step.Accepted acceptance(byte[] hostKey) {
        return new Step.Accepted(
                ByteBuffer.wrap(expand("id")).getLong(),
                ByteString.fromArray(hostKey),
                ByteString.fromArray(expand("accept", terms, hostKey), 0, MAC_BYTES));
    }

    boolean isGenuine(Step.Accepted answer) {
        return MessageDigest.isEqual(
                answer.encoded().toArray(),
                acceptance(answer.hostKey().toArray()).encoded().toArray());
    }

    /** The keys of the connection. Closes those of its X25519 exchange. */
    SessionKeys keys(SessionKeys exchanged) {
        return exchanged.verified(key -> expand("stream", terms, key));
    }

    private byte[] expand(String label, byte[]... info) {
        try {
            Mac hmac = Mac.getInstance(HMAC);
            hmac.init(secret);
            hmac.update(label.getBytes(StandardCharsets.US_ASCII));
            hmac.update((byte) 0);
            for (byte[] part : info) {
                hmac.update(part);
            }
            hmac.update((byte) 1);
            return hmac.doFinal();
        } catch (GeneralSecurityException e) {
            throw new AssertionError("every JDK has " + HMAC, e);
        }
    }
}
