package io.zitipekko.transport.secret;

import io.zitipekko.transport.tls.engine.NativeGcm;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The messages of a secret stream after its change to AES-256-GCM (protocol/02 section 15.9). As in TLS 1.3, the nonce
 * is the message's number, and each key is derived from the one before. Not thread-safe.
 */
final class GcmMessages implements AutoCloseable {
    /** At most 8 GiB, far below the limit of RFC 8446 section 5.5. */
    static final int MESSAGES_OF_KEY = 1 << 16;

    private static final String HMAC = "HmacSHA256";
    /** The info of HKDF-Expand (RFC 5869), and the number of its only block. */
    private static final byte[] NEXT_KEY = "ziti-gcm 1 next key\1".getBytes(StandardCharsets.US_ASCII);

    private final byte[] key;
    private final ByteBuffer nonce = ByteBuffer.allocate(NativeGcm.NONCE_BYTES);
    private long number;

    /** Takes the array over. */
    GcmMessages(byte[] key) {
        this.key = key;
    }

    void seal(ByteBuffer plain, ByteBuffer sealed) {
        NativeGcm.seal(key, nonce.array(), plain, sealed);
        advance();
    }

    /** Returns false if this is not the next genuine message. */
    boolean open(ByteBuffer sealed, ByteBuffer plain) {
        boolean genuine = NativeGcm.open(key, nonce.array(), sealed, plain);
        advance();
        return genuine;
    }

    private void advance() {
        nonce.putLong(NativeGcm.NONCE_BYTES - Long.BYTES, ++number);
        if (number % MESSAGES_OF_KEY == 0) {
            try {
                Mac hmac = Mac.getInstance(HMAC);
                hmac.init(new SecretKeySpec(key, HMAC));
                hmac.update(NEXT_KEY);
                hmac.doFinal(key, 0);
            } catch (GeneralSecurityException e) {
                throw new AssertionError("every JDK has " + HMAC, e);
            }
        }
    }

    /** Wipes the key. */
    @Override
    public void close() {
        Arrays.fill(key, (byte) 0);
    }
}
