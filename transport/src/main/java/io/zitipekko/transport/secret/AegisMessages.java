package io.zitipekko.transport.secret;

import com.sun.jna.Memory;
import io.zitipekko.transport.provider.SodiumLibrary;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The messages of a secret stream after its change to libsodium's AEGIS-256 (protocol/02 section 15.9). The nonce is the message's number.
 * No connection comes near the cipher's limits, so one key serves all of them. Not thread-safe.
 */
final class AegisMessages implements AutoCloseable {
    static final int KEY_BYTES = 32;
    static final int TAG_BYTES = 32;
    private static final int NONCE_BYTES = 32;

    private static final boolean AVAILABLE = Libsodium.isUsable() && SodiumLibrary.has(StreamCiphers.Aegis.ENCRYPTION);
    /** libsodium has its AES-GCM only where it uses the processor's instructions for AES, which AEGIS needs too. */
    private static final boolean FAST = AVAILABLE && Libsodium.LAZYSODIUM.crypto_aead_aes256gcm_is_available() == 1;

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
        return AVAILABLE;
    }

    /** Whether it is faster than the secret stream on this machine. */
    static boolean isFast() {
        return FAST;
    }

    /** Writes the cipher text and the tag. Returns false if libsodium refuses. */
    boolean seal(MemorySegment plain, MemorySegment sealed) {
        return advanced(
                StreamCiphers.Aegis.encrypt(Libsodium.address(key), MemorySegment.ofBuffer(nonce), plain, sealed));
    }

    /** Returns false if this is not the next genuine message. */
    boolean open(MemorySegment sealed, MemorySegment plain) {
        return advanced(
                StreamCiphers.Aegis.decrypt(Libsodium.address(key), MemorySegment.ofBuffer(nonce), sealed, plain));
    }

    private boolean advanced(boolean result) {
        int number = NONCE_BYTES - Long.BYTES;
        nonce.putLong(number, nonce.getLong(number) + 1);
        return result;
    }

    /** Wipes the key. */
    @Override
    public void close() {
        key.clear();
        key.close();
    }
}
