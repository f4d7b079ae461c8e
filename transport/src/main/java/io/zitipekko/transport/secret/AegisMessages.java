package io.zitipekko.transport.secret;

import com.sun.jna.Memory;
import com.sun.jna.Pointer;
import io.zitipekko.transport.provider.SodiumLibrary;
import io.zitipekko.transport.text.Cause;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The messages of a secret stream after its change to libsodium's AEGIS-256 (protocol/02 section 15.9). The nonce is the message's number.
 * No connection comes near the cipher's limits, so one key serves all of them. Not thread-safe.
 */
final class AegisMessages implements AutoCloseable {
    static final int KEY_BYTES = 32;
    static final int TAG_BYTES = 32;
    private static final int NONCE_BYTES = 32;

    private static final Logger LOG = LoggerFactory.getLogger(AegisMessages.class);
    private static final boolean LINKED = link();
    /** libsodium has its AES-GCM only where it uses the processor's instructions for AES, which AEGIS needs too. */
    private static final boolean FAST = LINKED && Libsodium.LAZYSODIUM.crypto_aead_aes256gcm_is_available() == 1;

    /** In native memory, because each call would leave a copy of an array behind. */
    private final Memory key = new Memory(KEY_BYTES);

    private final ByteBuffer nonce;

    /** Wipes the array. */
    AegisMessages(byte[] key) {
        this(key, new byte[NONCE_BYTES]);
    }

    /** Starts with a given nonce, for test vectors. */
    AegisMessages(byte[] key, byte[] nonce) {
        this.key.write(0, key, 0, KEY_BYTES);
        this.nonce = ByteBuffer.wrap(nonce);
        Arrays.fill(key, (byte) 0);
    }

    /** Whether libsodium has the cipher, as from 1.0.19. */
    static boolean isAvailable() {
        return LINKED;
    }

    /** Whether it is faster than the secret stream on this machine. */
    static boolean isFast() {
        return FAST;
    }

    private static boolean link() {
        if (!Libsodium.isUsable()) {
            return false;
        }
        try {
            SodiumLibrary.link(Functions.class);
            return true;
        } catch (IOException | UnsatisfiedLinkError older) {
            LOG.debug("this libsodium has no AEGIS-256, so bulk data keeps the secret stream: {}", Cause.text(older));
            return false;
        }
    }

    /** Writes {@code length} bytes and the tag. Returns false if libsodium refuses. */
    boolean seal(Pointer plain, int length, Pointer sealed) {
        return advanced(
                Functions.crypto_aead_aegis256_encrypt(sealed, null, plain, length, null, 0, null, nonce.array(), key));
    }

    /** Returns false if this is not the next genuine message. */
    boolean open(Pointer sealed, int length, Pointer plain) {
        return advanced(
                Functions.crypto_aead_aegis256_decrypt(plain, null, null, sealed, length, null, 0, nonce.array(), key));
    }

    private boolean advanced(int result) {
        int number = NONCE_BYTES - Long.BYTES;
        nonce.putLong(number, nonce.getLong(number) + 1);
        return result == 0;
    }

    /** Wipes the key. */
    @Override
    public void close() {
        key.clear();
        key.close();
    }

    /** They have a class of their own, because linking a class fails as a whole. */
    private static final class Functions {
        static native int crypto_aead_aegis256_encrypt(
                Pointer cipher,
                @Nullable Pointer cipherLength,
                Pointer message,
                long messageLength,
                @Nullable Pointer additional,
                long additionalLength,
                @Nullable Pointer unused,
                byte[] nonce,
                Pointer key);

        static native int crypto_aead_aegis256_decrypt(
                Pointer message,
                @Nullable Pointer messageLength,
                @Nullable Pointer unused,
                Pointer cipher,
                long cipherLength,
                @Nullable Pointer additional,
                long additionalLength,
                byte[] nonce,
                Pointer key);
    }
}
